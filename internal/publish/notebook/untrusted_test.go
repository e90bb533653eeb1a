package notebook

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestSafeHTMLKeepsOnlyTablesAndCaptions(t *testing.T) {
	for saved, want := range map[Text]string{
		`<div><style>p{}</style><table border="1"><tr><th colspan="2">&lt;NA&gt;</th></tr></table></div>`: `<table><tr><th colspan="2">&lt;NA&gt;</th></tr></table>`,

		`<table onclick="f()"><td><script>f()</script><img src="x"></td></table>`: `<table><td>f()</td></table>`,
		`<table align='"><b'></table>`:                                            `<pre>plain</pre>`,
		`<table align='" x="'></table>`:                                           `<table align="&#34; x=&#34;"></table>`,
		`<table><tr><td>cut off`:                                                  `<pre>plain</pre>`,
		`<script>f()</script>`:                                                    `<pre>plain</pre>`,
		`<p>a &lt; b</p>`:                                                         `<p>a &lt; b</p>`,
		`<p><img src="x"></p>`:                                                    `<pre>plain</pre>`,
	} {
		assert.Equal(t, want, Output{Data: map[string]Text{"text/html": saved, "text/plain": "plain"}}.SafeHTML(Cell{}))
	}
}
