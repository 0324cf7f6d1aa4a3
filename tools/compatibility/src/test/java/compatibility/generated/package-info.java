/**
 * Generated programs that know no right answer: they print what they leave in a simulated cluster. {@code ReleasedBehaviourIT}
 * compiles this package against a release, so it may use only that release's public API.
 */
package compatibility.generated;
