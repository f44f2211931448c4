package org.candour.config.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The parsed command-line arguments.
 *
 * @param options values by option name, without the leading hyphens; empty for a flag
 */
record CliArguments(String subcommand, List<Path> files, Map<String, String> options) {
  private static final Set<String> VALUE_OPTIONS = Set.of("examples", "from", "summary");
  private static final Set<String> FLAGS = Set.of("undo");

  static CliArguments of(List<String> arguments) {
    List<Path> files = new ArrayList<>();
    Map<String, String> options = new HashMap<>();
    for (int i = 1; i < arguments.size(); i++) {
      String argument = arguments.get(i);
      if (!argument.startsWith("--")) {
        files.add(Path.of(argument));
      } else if (FLAGS.contains(argument.substring(2))) {
        options.put(argument.substring(2), "");
      } else if (!VALUE_OPTIONS.contains(argument.substring(2))) {
        throw new UsageException("Unknown option “" + argument + "”.");
      } else if (++i == arguments.size()) {
        throw new UsageException("“" + argument + "” requires a value.");
      } else {
        options.put(argument.substring(2), arguments.get(i));
      }
    }
    return new CliArguments(arguments.isEmpty() ? "" : arguments.get(0), files, options);
  }

  /** Returns the file argument at the index, or fails with a usage error. */
  Path file(int index) {
    if (files.size() <= index) {
      throw new UsageException("Missing file argument.");
    }
    return files.get(index);
  }

  Optional<String> option(String name) {
    return Optional.ofNullable(options.get(name));
  }

  /** Returns the file given with {@code --examples}. */
  Optional<Path> examples() {
    return option("examples").map(Path::of);
  }

  static byte[] bytes(Path file) {
    if (!Files.isRegularFile(file)) {
      throw new UsageException("There is no file " + file + ".");
    }
    try {
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw new UsageException(file + " cannot be read. Check its permissions.");
    }
  }
}
