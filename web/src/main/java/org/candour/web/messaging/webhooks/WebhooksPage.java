package org.candour.web.messaging.webhooks;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.candour.application.common.command.WebhookCommand;
import org.candour.application.common.request.Caller;
import org.candour.application.messaging.webhooks.WebhooksView;
import org.candour.application.messaging.webhooks.WebhooksView.NewSecret;
import org.candour.domain.journal.ChangeKind;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;

/**
 * View model of the webhooks page.
 *
 * @param deliveryEnabled whether this installation delivers webhooks
 * @param secretHost the host of the webhook that has a new secret; empty if there is none
 * @param secret the new secret
 */
public record WebhooksPage(
    String action,
    String key,
    boolean deliveryEnabled,
    String secretHost,
    String secret,
    List<Subscription> subscriptions,
    List<Row> undelivered,
    String address,
    String addressError,
    List<Kind> kinds,
    ErrorSummary errors) {
  private static final String ADDRESS = "address";
  private static final String KINDS = "kinds";

  /** A registered webhook. */
  public record Subscription(
      String id, String server, List<String> kinds, String by, String since, boolean suspended) {}

  /**
   * A failed delivery.
   *
   * @param resendId the change to resend; empty if it will be retried automatically
   * @param nextAttempt the time of the next retry
   */
  public record Row(
      String server,
      String description,
      Link caseLink,
      String failure,
      String since,
      String resendId,
      String nextAttempt) {}

  /** A selectable kind of change. */
  public record Kind(String code, String label, boolean chosen) {}

  static String address(Caller caller) {
    return Urls.of("p", caller.user().partnership().value(), "callbacks");
  }

  /** Builds the command from the submitted form. */
  static WebhookCommand command(FormData formData) {
    if (!formData.text("renew").isEmpty()) {
      return new WebhookCommand.RenewCallbackSecret(formData.text("renew"));
    }
    if (!formData.text("end").isEmpty()) {
      return new WebhookCommand.TellProgramNoMore(formData.text("end"));
    }
    return formData.text("change").isEmpty()
        ? new WebhookCommand.TellProgram(formData.text(ADDRESS), new HashSet<>(formData.all(KINDS)))
        : new WebhookCommand.TellProgramAgain(formData.text("change"));
  }

  static WebhooksPage of(
      WebhooksView view, Caller caller, boolean sends, FormData formData, List<FieldError> errors) {
    Set<String> chosen = new HashSet<>(formData.all(KINDS));
    String base = Urls.of("p", caller.user().partnership().value());
    return new WebhooksPage(
        address(caller),
        UUID.randomUUID().toString(),
        sends,
        view.made().map(NewSecret::server).orElse(""),
        view.made().map(newSecret -> newSecret.secret().encode()).orElse(""),
        view.programs().stream().map(WebhooksPage::subscription).toList(),
        view.undelivered().stream().map(undelivered -> row(undelivered, base)).toList(),
        formData.text(ADDRESS),
        FieldError.messageFor(ADDRESS, errors),
        Arrays.stream(ChangeKind.values())
            .map(
                kind ->
                    new Kind(
                        kind.code(),
                        kind.description(),
                        chosen.isEmpty() || chosen.contains(kind.code())))
            .toList(),
        ErrorSummary.of(errors));
  }

  private static Subscription subscription(WebhooksView.Webhook webhook) {
    return new Subscription(
        webhook.webhookId(),
        webhook.server(),
        webhook.kinds().stream().map(ChangeKind::description).toList(),
        webhook.by(),
        LondonTime.format(webhook.since()),
        webhook.silent());
  }

  private static Row row(WebhooksView.Undelivered undelivered, String base) {
    return new Row(
        undelivered.server(),
        undelivered.message(),
        undelivered
            .reference()
            .map(r -> Link.to("Case " + r, base + Urls.of("cases", r)))
            .orElse(Link.to("", "")),
        undelivered.why(),
        LondonTime.format(undelivered.since()),
        undelivered.next().isPresent() ? "" : undelivered.change(),
        undelivered.next().map(LondonTime::format).orElse(""));
  }

  /** Returns the form control that a refusal reason concerns. */
  static String control(Optional<String> field) {
    return field.filter(Set.of(ADDRESS, KINDS)::contains).orElse("");
  }
}
