package cli

import "github.com/spf13/pflag"

// addLicenseFlag adds --license. Scripts also use the British spelling, --licence, which is the same flag and needs no
// warning.
func addLicenseFlag(flags *pflag.FlagSet, license *string, unset string) {
	flags.SetNormalizeFunc(func(_ *pflag.FlagSet, name string) pflag.NormalizedName {
		if name == "licence" {
			return "license"
		}
		return pflag.NormalizedName(name)
	})
	flags.StringVar(license, "license", unset, "license to record in the dataset's metadata")
}
