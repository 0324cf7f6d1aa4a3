package io.operatorlib.etcd.internal.coreos;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The command {@code import}, which converts manifests for the CoreOS operator. It reads files and folders as kubectl does, and
 * writes UTF-8 whatever the locale is: a container usually has none.
 */
public final class ImportCommand {
    private static final String USAGE = "usage: etcd-operator import [--dry-run] [FILE | FOLDER | -] ...";

    private static final String DRY_RUN = "--dry-run";
    private static final String STANDARD_INPUT = "-";

    /** kubectl needs them before a file. */
    private static final Set<String> FILE_OPTIONS = Set.of("-f", "--filename");

    private static final List<String> MANIFESTS = List.of(".yaml", ".yml", ".json");

    private final InputStream in;
    private final List<Map<String, Object>> objects = new ArrayList<>();

    private ImportCommand(InputStream in) {
        this.in = in;
    }

    /**
     * Runs the command.
     *
     * @param arguments those after {@code import}
     * @return the exit code of the program
     */
    public static int run(List<String> arguments, InputStream in, PrintStream standardOut, PrintStream standardError) {
        var out = new PrintStream(standardOut, true, StandardCharsets.UTF_8);
        var err = new PrintStream(standardError, true, StandardCharsets.UTF_8);
        try {
            var command = new ImportCommand(in);
            command.read(arguments);
            if (arguments.contains(DRY_RUN)) {
                out.print(CoreOsMigrationReport.of(command.objects));
            } else {
                var imported = ManifestImport.of(command.objects);
                out.print(imported.manifests());
                imported.notes().forEach(note -> err.println("# " + note));
            }
            return 0;
        } catch (IllegalArgumentException e) {
            err.println(e.getMessage());
            return 1;
        } finally {
            out.flush();
        }
    }

    private void read(List<String> arguments) {
        boolean any = false;
        for (String argument : arguments) {
            if (argument.equals(DRY_RUN) || FILE_OPTIONS.contains(argument)) {
                continue;
            }
            if (argument.startsWith("-") && !argument.equals(STANDARD_INPUT)) {
                throw new IllegalArgumentException("no such option: " + argument + "; " + USAGE);
            }
            any = true;
            if (argument.equals(STANDARD_INPUT)) {
                readInput();
            } else {
                readPath(argument);
            }
        }
        if (!any) {
            readInput();
        }
    }

    private void readInput() {
        try {
            add("the standard input", in.readAllBytes());
        } catch (IOException e) {
            throw new IllegalArgumentException("the standard input cannot be read: " + e.getMessage(), e);
        }
    }

    private void readPath(String name) {
        try {
            var path = Path.of(name);
            for (Path file : Files.isDirectory(path) ? manifests(path) : List.of(path)) {
                add(file.toString(), Files.readAllBytes(file));
            }
        } catch (InvalidPathException e) {
            throw new IllegalArgumentException(
                    name + ": the locale has no such letters: set LC_ALL=C.UTF-8, or use the standard input:"
                            + " etcd-operator import < FILE",
                    e);
        } catch (NoSuchFileException e) {
            throw new IllegalArgumentException("there is no file " + name, e);
        } catch (AccessDeniedException e) {
            throw new IllegalArgumentException("the file " + e.getFile() + " may not be read", e);
        } catch (IOException e) {
            throw new IllegalArgumentException(name + " cannot be read: " + e.getMessage(), e);
        }
    }

    private static List<Path> manifests(Path folder) throws IOException {
        try (var files = Files.list(folder)) {
            return files.filter(file -> MANIFESTS.stream().anyMatch(file.toString()::endsWith))
                    .sorted()
                    .toList();
        }
    }

    private void add(String source, byte[] bytes) {
        try {
            objects.addAll(ManifestYaml.read(bytes));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(source + ": " + e.getMessage(), e);
        }
    }
}
