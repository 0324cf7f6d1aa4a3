package io.operatorlib.crashtest.internal.report;

import io.operatorlib.crashtest.internal.run.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The folder that gets a test's report in each format, without its secrets. */
public record ReportFolder(Path path, Secrets secrets) {
    private static final List<String> FILES = List.of("report.txt", "report.html", "junit.xml", "findings.yaml");

    /** Creates the folder and deletes its reports, or CI could publish an earlier result. */
    public static ReportFolder prepare(Path path, Secrets secrets) throws IOException {
        Files.createDirectories(path);
        for (String name : FILES) {
            Files.deleteIfExists(path.resolve(name));
        }
        return new ReportFolder(path, secrets);
    }

    /** Deletes only the report that CI reads. If the input is wrong, a person still has the earlier findings and their replay commands. */
    public static void withdrawVerdict(Path path) throws IOException {
        Files.deleteIfExists(path.resolve("junit.xml"));
    }

    public void write(Report report) throws IOException {
        String text = report.text() + Escape.terminal(report.obstacle());
        writeFiles(
                secrets.conceal(text),
                new HtmlReport(secrets).render(report),
                new JUnitReport(secrets).render(report),
                report.entries(secrets));
    }

    public void write(UpgradeReport report) throws IOException {
        String text = report.text()
                + Escape.terminal(Report.describeObstacle(report.results().obstacle()));
        writeFiles(
                secrets.conceal(text),
                report.html(new HtmlReport(secrets), text),
                report.junit(new JUnitReport(secrets)));
    }

    /** @param contents in the order of {@link #FILES} */
    private void writeFiles(String... contents) throws IOException {
        for (int i = 0; i < contents.length; i++) {
            Files.writeString(path.resolve(FILES.get(i)), contents[i]);
        }
    }
}
