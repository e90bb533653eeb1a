package virtual

import (
	"reflect"

	"github.com/hashicorp/memberlist"

	"github.com/swimlab/swimlab/internal/worlds"
)

// Library is the version of memberlist that this program was built with. The type tells, where
// build information would not in a test: labels came in 2021.
var Library = func() worlds.Library {
	if _, labels := reflect.TypeFor[memberlist.Config]().FieldByName("Label"); labels {
		return worlds.Memberlist
	}
	return worlds.Memberlist2017
}()
