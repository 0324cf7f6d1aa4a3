/**
 * The formats of the records that the library stores on objects. Every later release must read them.
 *
 * <p>The table lists each earlier form that the library still reads. A reader that stands alone is in the package {@code earlier}, and one that is
 * only a branch stays in the class whose case it is. The tests whose names begin with {@code Stored} open objects that a release has stored.
 *
 * <table>
 *   <caption>Earlier forms</caption>
 *   <tr><th>form</th><th>reader</th><th>test</th></tr>
 *   <tr><td>remembered values without a UID</td><td>{@code InheritedValues}, {@code Memory}</td><td>{@code StoredShopsTest}</td></tr>
 *   <tr><td>remembered values without a header</td><td>{@code RememberedValues}</td><td>{@code StoredRecordsTest}</td></tr>
 *   <tr><td>the annotation {@code restored-into}</td><td>{@code InheritedValues}</td><td>{@code MemoryCases}</td></tr>
 *   <tr><td>a Job with the annotation {@code recorded-by}</td><td>{@code RecordedJobs}</td><td>{@code StoredShopsTest}</td></tr>
 *   <tr><td>the value of an interrupted rotation</td><td>{@code RotationRecords}</td><td>{@code StoredShopsTest}</td></tr>
 *   <tr><td>the success of a Job, without the record of its controller</td><td>{@code JobRun}</td><td>{@code StoredShopsTest}</td></tr>
 *   <tr><td>children of several controllers without names</td><td>{@code Pruner}</td><td>{@code StoredShopsTest}</td></tr>
 *   <tr><td>former field managers</td><td>{@code FieldManagers}</td><td>{@code FieldManagersTest}</td></tr>
 *   <tr><td>keys of a Secret that were applied as {@code stringData}</td><td>{@code FieldTakeover}</td><td>{@code FieldCases}</td></tr>
 *   <tr><td>a Secret that names its holder only by a UID</td><td>{@code SecretHolders}</td><td>{@code StoredSecretsTest}</td></tr>
 *   <tr><td>a Secret that does not list its generated keys</td><td>{@code ProtectedKeys}</td><td>{@code StoredSecretsTest}</td></tr>
 *   <tr><td>fields under their Java names</td><td>{@code SchemaCheck}</td><td>{@code JavaNamesTest}</td></tr>
 *   <tr><td>earlier generated schemas</td><td>{@code DefinitionDiff}</td><td>{@code GeneratedSchemasIT}</td></tr>
 *   <tr><td>earlier encodings of values</td><td>{@code Codec}</td><td>{@code ImmutablesTest}</td></tr>
 *   <tr><td>values that a conversion of 0.2.0 has preserved</td><td>{@code Converter}, {@code PreservedData}</td><td>{@code StoredBoardsTest}</td></tr>
 *   <tr><td>schedules with former names of faults</td><td>the test kit's {@code BuiltInFaults}</td><td>{@code ReportsTest}</td></tr>
 *   <tr><td>recorded revisions of CRDs</td><td>the test kit's {@code RevisionFiles}</td><td>{@code CrdRevisionsTest}</td></tr>
 * </table>
 */
@NullMarked
package io.operatorlib.internal.formats;

import org.jspecify.annotations.NullMarked;
