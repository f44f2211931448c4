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
      Usage: java -jar candour.jar policy COMMAND
        check FRAMEWORK [--examples FILE]      validate the framework
        examples FRAMEWORK [--examples FILE]   run its examples, including those in examples.yaml
                                               in the same directory
        compare OLD NEW                        describe the differences in sentences
        try FRAMEWORK                          dry run against the open cases
        propose FRAMEWORK [--examples FILE] --from DAY [--summary TEXT] [--undo]
                                               submit for approval, in force from that day;
                                               --undo allows it to revert changes in later versions
      The last two need a service: set CANDOUR_SERVICE to its URL and CANDOUR_TOKEN to your access token.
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
            throw new UsageException("“" + parsed.subcommand() + "” is not a policy command.");
      };
    } catch (UsageException e) {
      out.println(e.getMessage());
      out.print(USAGE);
    } catch (ServerUnreachableException e) {
      out.println(e.getMessage());
    } catch (IOException e) {
      out.println("Unexpected error: " + e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return UNDONE;
  }
}
