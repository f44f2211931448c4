package org.candour.api.edge;

import jakarta.ws.rs.core.HttpHeaders;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.api.json.BadInput;
import org.candour.api.json.Codes;
import org.candour.api.json.Form;
import org.candour.api.problem.Problem;
import org.candour.api.problem.ProblemType;
import org.candour.api.problem.Stopped;
import org.candour.casework.command.Command;
import org.candour.casework.command.Terms;
import org.candour.edge.RequestKey;
import org.candour.journal.Basis;
import org.candour.time.When;

/**
 * Parses command options: the basis, event time and justification from the body, and the
 * idempotency key and {@code If-Match} ETag from the headers.
 */
public record TermsOf(HttpHeaders headers) {
  private static final Pattern TAG = Pattern.compile("\"([!#-~]{1,200})\"");
  private static final Map<String, Basis> BASES = Codes.all(Basis.class);

  /**
   * Commands for which {@code If-Match} stays optional for backward compatibility. It is still
   * checked if sent.
   */
  private static final Set<Class<?>> MAY_LACK_A_TAG =
      Set.of(Command.Extend.class, Command.RaiseDisagreement.class);

  /** Parses the options from both body and headers. */
  public Terms in(Form form) {
    Terms body = of(form);
    return new Terms(body.basis(), body.happened(), body.why(), seen(), key());
  }

  /** Returns the options for an act done now, with only the idempotency key. */
  public Terms now() {
    return new Terms(Basis.ACT, Optional.empty(), Optional.empty(), Optional.empty(), key());
  }

  /** Parses the options from the body alone, with no ETag or idempotency key. */
  public static Terms of(Form form) {
    Basis basis = form.optionalOneOf("basis", BASES).orElse(Basis.ACT);
    Optional<When> happened = form.optionalWhen("happened");
    Optional<String> why = form.optionalNarrative("why");
    return new Terms(basis, happened, why, Optional.empty(), Optional.empty());
  }

  /** Rejects a command that needs optimistic locking if no {@code If-Match} was sent. */
  public static Terms resting(Command command, Terms terms) {
    if (command.restsOnView()
        && !MAY_LACK_A_TAG.contains(command.getClass())
        && terms.seen().isEmpty()) {
      throw tagNeeded();
    }
    return terms;
  }

  /** Returns the ETag in {@code If-Match}, rejecting the request if there is none. */
  public String seenTag() {
    return seen().orElseThrow(TermsOf::tagNeeded);
  }

  private static Stopped tagNeeded() {
    return new Stopped(
        Problem.of(
            ProblemType.TAG_NEEDED,
            "This rests on what you saw. Read it first and send its ETag as “If-Match”. Nothing"
                + " was recorded."));
  }

  private Optional<String> seen() {
    return header(HttpHeaders.IF_MATCH).map(TermsOf::tag);
  }

  private static String tag(String header) {
    Matcher tag = TAG.matcher(header);
    if (!tag.matches()) {
      throw BadInput.of(
          "If-Match", "“If-Match” takes one ETag as it was answered, in quotation marks.");
    }
    return tag.group(1);
  }

  private Optional<String> key() {
    Optional<String> key = header("Idempotency-Key");
    if (key.isPresent() && !RequestKey.fits(key.get())) {
      throw BadInput.of(
          "Idempotency-Key",
          "“Idempotency-Key” takes 8 to 80 letters, digits or signs without spaces.");
    }
    return key;
  }

  private Optional<String> header(String name) {
    return Optional.ofNullable(headers.getHeaderString(name)).map(String::strip);
  }
}
