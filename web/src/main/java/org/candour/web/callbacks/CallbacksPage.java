package org.candour.web.callbacks;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.candour.casework.callbacks.CallbacksView;
import org.candour.casework.callbacks.CallbacksView.MadeSecret;
import org.candour.casework.command.Command;
import org.candour.casework.request.Caller;
import org.candour.journal.ChangeKind;
import org.candour.time.Civil;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.Submitted;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.Link;

/**
 * View model of the webhooks page.
 *
 * @param sends whether this installation delivers webhooks
 * @param made the host of the webhook that has a new secret; empty if there is none
 * @param secret the new secret
 */
public record CallbacksPage(
    String action,
    String key,
    boolean sends,
    String made,
    String secret,
    List<Program> programs,
    List<Row> notTold,
    String address,
    String addressError,
    List<Kind> kinds,
    ErrorSummary wrong) {
  private static final String ADDRESS = "address";
  private static final String KINDS = "kinds";

  /** A registered webhook. */
  public record Program(
      String id, String server, List<String> kinds, String by, String since, boolean silent) {}

  /**
   * A failed delivery.
   *
   * @param again the change to resend; empty if it will be retried automatically
   * @param next the time of the next retry
   */
  public record Row(
      String server, String says, Link in, String why, String since, String again, String next) {}

  /** A selectable kind of change. */
  public record Kind(String code, String says, boolean chosen) {}

  static String address(Caller caller) {
    return Addresses.of("p", caller.who().partnership().value(), "callbacks");
  }

  /** Builds the command from the submitted form. */
  static Command.OnCallbacks command(Submitted said) {
    if (!said.text("renew").isEmpty()) {
      return new Command.RenewCallbackSecret(said.text("renew"));
    }
    if (!said.text("end").isEmpty()) {
      return new Command.TellProgramNoMore(said.text("end"));
    }
    return said.text("change").isEmpty()
        ? new Command.TellProgram(said.text(ADDRESS), new HashSet<>(said.all(KINDS)))
        : new Command.TellProgramAgain(said.text("change"));
  }

  static CallbacksPage of(
      CallbacksView view, Caller caller, boolean sends, Submitted said, List<FieldError> wrong) {
    Set<String> chosen = new HashSet<>(said.all(KINDS));
    String base = Addresses.of("p", caller.who().partnership().value());
    return new CallbacksPage(
        address(caller),
        UUID.randomUUID().toString(),
        sends,
        view.made().map(MadeSecret::server).orElse(""),
        view.made().map(its -> its.secret().words()).orElse(""),
        view.programs().stream().map(CallbacksPage::program).toList(),
        view.notTold().stream().map(one -> row(one, base)).toList(),
        said.text(ADDRESS),
        FieldError.with(ADDRESS, wrong),
        Arrays.stream(ChangeKind.values())
            .map(
                kind ->
                    new Kind(
                        kind.code(), kind.says(), chosen.isEmpty() || chosen.contains(kind.code())))
            .toList(),
        ErrorSummary.of(wrong));
  }

  private static Program program(CallbacksView.Program its) {
    return new Program(
        its.callback(),
        its.server(),
        its.kinds().stream().map(ChangeKind::says).toList(),
        its.by(),
        Civil.words(its.since()),
        its.silent());
  }

  private static Row row(CallbacksView.NotTold its, String base) {
    return new Row(
        its.server(),
        its.says(),
        its.reference()
            .map(r -> Link.to("Case " + r, base + Addresses.of("cases", r)))
            .orElse(Link.to("", "")),
        its.why(),
        Civil.words(its.since()),
        its.next().isPresent() ? "" : its.change(),
        its.next().map(Civil::words).orElse(""));
  }

  /** Returns the form control that a refusal reason concerns. */
  static String control(Optional<String> field) {
    return field.filter(Set.of(ADDRESS, KINDS)::contains).orElse("");
  }
}
