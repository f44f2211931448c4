package org.candour.config.cli;

import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;

/**
 * The entry point of {@code java -jar candour.jar policy}, for partnerships that maintain their
 * policy as files. The exit code is {@link #FINE}, {@link #AGAINST} or {@link #UNDONE}.
 */
public final class PolicyCommand {
  /** Exit code for success. */
  public static final int FINE = 0;

  /** Exit code for a validation error, a failing example or a refusal by the server. */
  public static final int AGAINST = 1;

  /** Exit code when the command could not be run. */
  public static final int UNDONE = 2;

  private static final String USAGE =
      """
      Say what is to be done, and with which file:
        check FRAMEWORK [--examples FILE]      what is wrong with it
        examples FRAMEWORK [--examples FILE]   whether its examples hold, also those in examples.yaml
                                               beside it
        compare OLD NEW                        what the second says otherwise, in sentences
        try FRAMEWORK                          what it would do to the cases that run
        propose FRAMEWORK [--examples FILE] --from DAY [--summary TEXT] [--undo]
                                               send it for approval, in force from that day; with
                                               --undo also where it undoes what later versions changed
      The last two need a service: set CANDOUR_SERVICE to its address and CANDOUR_TOKEN to a token of yours.
      """;

  private PolicyCommand() {}

  /**
   * Runs the command and returns its exit code.
   *
   * @param service the server's URL (key {@code address}) and bearer token (key {@code token}), if
   *     configured
   */
  public static int run(List<String> arguments, Map<String, String> service, PrintStream out) {
    try {
      CliArguments parsed = CliArguments.of(arguments);
      return switch (parsed.subcommand()) {
        case "check" -> new LocalPolicyCommands(out).check(parsed);
        case "examples" -> new LocalPolicyCommands(out).examples(parsed);
        case "compare" -> new LocalPolicyCommands(out).compare(parsed);
        case "try" -> new RemotePolicyCommands(service, out).dryRun(parsed);
        case "propose" -> new RemotePolicyCommands(service, out).propose(parsed);
        case "" -> throw new UsageException("Nothing was done.");
        default ->
            throw new UsageException("“" + parsed.subcommand() + "” is none of what can be done.");
      };
    } catch (UsageException e) {
      out.println(e.getMessage());
      out.print(USAGE);
    } catch (ServerUnreachableException e) {
      out.println(e.getMessage());
    } catch (IOException e) {
      out.println("It could not be done: " + e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return UNDONE;
  }
}
