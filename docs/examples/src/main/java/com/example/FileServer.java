// region file-server
package com.example;

import com.example.ShareOperator.Folder;
import io.operatorlib.ActionRejectedException;
import io.operatorlib.external.ExternalCall;
import io.operatorlib.external.ExternalClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** The folders below a root. The name of each begins with its owner key, and its note and its ID are in files. */
record FileServer(Path root) implements ExternalClient<Folder> {
    @Override
    public Map<String, Folder> list(ExternalCall call) throws IOException {
        var folders = new TreeMap<String, Folder>();
        try (var owned = Files.newDirectoryStream(root, call.owner() + "*")) {
            for (Path folder : owned) {
                String name =
                        folder.getFileName().toString().substring(call.owner().length());
                folders.put(name, new Folder(read(folder.resolve("NOTE")), read(folder.resolve("ID"))));
            }
        }
        return folders;
    }

    private static String read(Path file) throws IOException {
        return Files.exists(file) ? Files.readString(file) : "";
    }

    @Override
    public void create(ExternalCall call, String name, Folder wanted) throws IOException {
        if (!name.matches("[a-z0-9-]+")) {
            throw new ActionRejectedException("InvalidName", "use only lower-case letters, digits and -");
        }
        Path folder = Files.createDirectory(root.resolve(call.owner() + name));
        Files.writeString(folder.resolve("ID"), UUID.randomUUID().toString());
        update(call, name, wanted);
    }

    @Override
    public void update(ExternalCall call, String name, Folder wanted) throws IOException {
        Files.writeString(root.resolve(call.owner() + name + "/NOTE"), wanted.note());
    }

    @Override
    public void delete(ExternalCall call, String name) throws IOException {
        Path folder = root.resolve(call.owner() + name);
        try (var files = Files.list(folder)) {
            if (files.anyMatch(file -> !file.endsWith("NOTE") && !file.endsWith("ID"))) {
                throw new ActionRejectedException("NotEmpty", "the folder still has files: move them away first");
            }
        }
        Files.deleteIfExists(folder.resolve("NOTE"));
        Files.deleteIfExists(folder.resolve("ID"));
        Files.delete(folder);
    }
}
// endregion
