package org.candour.proof;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The command-line verifier for exported files. It needs only this package: {@code java -cp
 * platform-core.jar org.candour.proof.Verify case.zip}.
 */
public final class Verify {
  /** Exit code: everything is intact. */
  public static final int HOLDS = 0;

  /** Exit code: an integrity violation was found. */
  public static final int FAULT = 1;

  /** Exit code: verification could not be run. */
  public static final int UNCHECKED = 2;

  private static final String USAGE =
      "Specify an exported case or decision file. Options: --keys FILE, the"
          + " public keys that you trust; --heads FILE, your copy of the"
          + " partnership's signed heads.";

  private Verify() {}

  /**
   * Verifies the named files and exits with {@link #HOLDS}, {@link #FAULT} or {@link #UNCHECKED}.
   */
  public static void main(String[] arguments) {
    System.exit(run(List.of(arguments), System.out));
  }

  /** Verifies the named files and returns the exit code. */
  public static int run(List<String> arguments, PrintStream to) {
    List<Path> files = new ArrayList<>();
    Optional<Path> keys = Optional.empty();
    Optional<Path> heads = Optional.empty();
    for (int i = 0; i < arguments.size(); i++) {
      String argument = arguments.get(i);
      boolean named = argument.equals("--keys") || argument.equals("--heads");
      if (named && i + 1 == arguments.size()) {
        to.println(USAGE);
        return UNCHECKED;
      }
      if (argument.equals("--keys")) {
        keys = Optional.of(Path.of(arguments.get(++i)));
      } else if (argument.equals("--heads")) {
        heads = Optional.of(Path.of(arguments.get(++i)));
      } else {
        files.add(Path.of(argument));
      }
    }
    if (files.isEmpty()) {
      to.println(USAGE);
      return UNCHECKED;
    }
    try {
      ExternalHeadStore headStore = readExternalHeads(heads, keys);
      int worst = HOLDS;
      for (Path file : files) {
        VerificationReport checked = ExportVerifier.of(Files.readAllBytes(file), headStore);
        checked.lines().forEach(to::println);
        worst = Math.max(worst, checked.isIntact() ? HOLDS : FAULT);
      }
      return worst;
    } catch (IOException e) {
      to.println("A file cannot be read: " + e.getMessage());
      return UNCHECKED;
    } catch (IllegalArgumentException e) {
      to.println("The keys or the heads cannot be read: " + e.getMessage());
      return UNCHECKED;
    }
  }

  /** Reads the external heads and trusted keys from these files. */
  public static ExternalHeadStore readExternalHeads(Optional<Path> heads, Optional<Path> keys)
      throws IOException {
    if (heads.isEmpty() && keys.isEmpty()) {
      return ExternalHeadStore.none();
    }
    List<SignedTreeHead> all =
        heads.isPresent() ? SignedTreeHead.parse(text(heads.get())) : List.of();
    return ExternalHeadStore.of(
        all,
        keys.isPresent() ? Optional.of(VerificationKey.parse(text(keys.get()))) : Optional.empty());
  }

  private static String text(Path file) throws IOException {
    return Files.readString(file, StandardCharsets.UTF_8);
  }
}
