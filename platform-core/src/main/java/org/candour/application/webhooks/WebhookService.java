package org.candour.application.webhooks;

import jakarta.inject.Inject;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.candour.application.cdi.SingletonBean;
import org.candour.application.command.CommandOptions;
import org.candour.application.command.Outcome;
import org.candour.application.command.TenantUser;
import org.candour.application.command.WebhookCommand;
import org.candour.application.crypto.PartnershipKeys;
import org.candour.application.mail.OutboxRepository;
import org.candour.application.mail.OutboxRow;
import org.candour.application.people.PartnershipJournal;
import org.candour.application.request.CommandContext;
import org.candour.application.request.CommandRunner;
import org.candour.application.request.QueryRunner;
import org.candour.application.request.ReferenceDataCache;
import org.candour.application.request.RollbackException;
import org.candour.application.store.Ids;
import org.candour.application.store.Store;
import org.candour.application.store.admin.SandboxId;
import org.candour.application.store.webhooks.WebhookRepository;
import org.candour.application.store.webhooks.WebhookRow;
import org.candour.application.webhooks.WebhooksView.NewSecret;
import org.candour.domain.journal.ChangeKind;
import org.candour.domain.journal.WebhookEvent.ProgramTold;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.SpellingSuggester;

/** Lets the business unit manage the webhooks that are notified when a case changes. */
@SingletonBean
public class WebhookService {
  /** The kind of the initial message, which tests that the endpoint is reachable. */
  static final String INITIAL_MESSAGE_KIND = "program-told";

  /** How long the old secret remains valid after rotation. */
  private static final Duration SECRET_OVERLAP = Duration.ofDays(1);

  private static final int MAX_WEBHOOKS = 50;

  private final CommandRunner runner;
  private final QueryRunner queries;
  private final PartnershipKeys keys;
  private final SsrfGuard network;

  @Inject
  public WebhookService(
      Store store,
      ReferenceDataCache policies,
      InstantSource clock,
      PartnershipKeys keys,
      SsrfGuard network) {
    this.runner = new CommandRunner(store, policies, clock);
    this.queries = new QueryRunner(store, policies, clock);
    this.keys = keys;
    this.network = network;
  }

  /** Returns the webhooks, or empty unless the caller is in the business unit. */
  public Optional<WebhooksView> view(TenantUser who) {
    return queries
        .read(
            who,
            request ->
                request.caller().runs()
                    ? Optional.of(new WebhookViewBuilder(request).view())
                    : Optional.<WebhooksView>empty())
        .flatMap(view -> view);
  }

  /**
   * Returns the number of failed deliveries that need the business unit's attention. Zero for other
   * users.
   */
  public int failed(TenantUser who) {
    return queries
        .read(
            who, request -> request.caller().runs() ? new WebhookViewBuilder(request).failed() : 0)
        .orElse(0);
  }

  /** Executes a webhook command. A newly generated secret appears only in this response. */
  public Outcome<WebhooksView> execute(
      TenantUser who, WebhookCommand command, CommandOptions terms) {
    return runner.write(
        who,
        command,
        terms,
        Optional.empty(),
        change -> {
          if (!change.caller().runs()) {
            throw refused(
                Reason.authority("Only the business unit can manage integrations.")
                    .withRemedy("Ask the business unit to do it."));
          }
          Optional<NewSecret> made = apply(change, command);
          return new CommandRunner.Written<>(
              new WebhookViewBuilder(change.request()).view().withNewSecret(made), "callbacks");
        },
        where ->
            view(who)
                .<Outcome<WebhooksView>>map(Outcome.Done::new)
                .orElseGet(() -> new Outcome.NotFound<>("partnership")));
  }

  private Optional<NewSecret> apply(CommandContext change, WebhookCommand command) {
    if (command instanceof WebhookCommand.TellProgram tellProgram) {
      return Optional.of(register(change, tellProgram));
    }
    if (command instanceof WebhookCommand.RenewCallbackSecret renewCallbackSecret) {
      return Optional.of(rotateSecret(change, find(change, renewCallbackSecret.callback())));
    }
    if (command instanceof WebhookCommand.TellProgramNoMore tellProgramNoMore) {
      WebhookRow row = find(change, tellProgramNoMore.callback());
      appendToJournal(change, row, false);
      change
          .tx()
          .repository(WebhookRepository.class)
          .put(change.partnership(), row.endedAt(change.now()));
      return Optional.empty();
    }
    String id = ((WebhookCommand.TellProgramAgain) command).change();
    if (!change
        .tx()
        .repository(OutboxRepository.class)
        .requeue(change.partnership(), id, change.now())) {
      throw refused(
          Reason.integrity("change", "This notification cannot be resent.")
              .withRemedy("Check the list. It may already be queued."));
    }
    return Optional.empty();
  }

  private NewSecret register(CommandContext change, WebhookCommand.TellProgram tellProgram) {
    WebhookUrlValidator address = new WebhookUrlValidator(tellProgram.address(), network);
    address.validate().ifPresent(WebhookService::refuse);
    if (SandboxId.isSandbox(change.partnership())) {
      refuse(
          Reason.integrity(
                  WebhookUrlValidator.FIELD, "Integrations are not available in the practice area.")
              .withRemedy("Add it in the live partnership."));
    }
    if (change.tx().repository(WebhookRepository.class).all(change.partnership()).size()
        >= MAX_WEBHOOKS) {
      refuse(
          Reason.integrity(
                  WebhookUrlValidator.FIELD,
                  "You can have up to " + MAX_WEBHOOKS + " integrations.")
              .withRemedy("Remove one that you no longer need."));
    }
    String id = Ids.next(change.now());
    WebhookSecret secret = WebhookSecret.generate();
    WebhookCipher sealed = new WebhookCipher(keys, change.partnership(), id);
    WebhookRow row =
        new WebhookRow(
            id,
            change.person(),
            address.server(),
            kinds(tellProgram.kinds()),
            sealed.encryptAddress(tellProgram.address()),
            sealed.encryptSecret(secret),
            Optional.empty(),
            change.now(),
            Optional.empty());
    appendToJournal(change, row, true);
    change.tx().repository(WebhookRepository.class).put(change.partnership(), row);
    OutboxRow first =
        OutboxRow.of(
            Ids.next(change.now()),
            change.person(),
            INITIAL_MESSAGE_KIND,
            Ids.ofPartnership(change.partnership()),
            "",
            "",
            change.now());
    change
        .tx()
        .repository(OutboxRepository.class)
        .put(change.partnership(), List.of(first.toWebhook(id)));
    return new NewSecret(id, row.server(), secret);
  }

  private static Set<String> kinds(Set<String> asked) {
    Set<String> known =
        Arrays.stream(ChangeKind.values())
            .map(ChangeKind::code)
            .collect(Collectors.toCollection(TreeSet::new));
    asked.stream()
        .filter(kind -> !known.contains(kind))
        .findFirst()
        .ifPresent(
            kind ->
                refuse(
                    Reason.input("kinds", "There is no type of change called “" + kind + "”.")
                        .withRemedy(
                            SpellingSuggester.didYouMean(kind, known)
                                .orElse("Use one of: " + String.join(", ", known) + "."))));
    return asked.isEmpty() ? known : asked;
  }

  private NewSecret rotateSecret(CommandContext change, WebhookRow row) {
    WebhookSecret secret = WebhookSecret.generate();
    change
        .tx()
        .repository(WebhookRepository.class)
        .put(
            change.partnership(),
            row.withRotatedSecret(
                new WebhookCipher(keys, change.partnership(), row.id()).encryptSecret(secret),
                change.now().plus(SECRET_OVERLAP)));
    return new NewSecret(row.id(), row.server(), secret);
  }

  private static WebhookRow find(CommandContext change, String id) {
    return change.tx().repository(WebhookRepository.class).all(change.partnership()).stream()
        .filter(webhookRow -> webhookRow.id().equals(id))
        .findFirst()
        .orElseThrow(() -> new RollbackException(new Outcome.NotFound<>("callback")));
  }

  /** Records the destination, and who chose it, in the partnership's journal. */
  private static void appendToJournal(CommandContext change, WebhookRow row, boolean active) {
    PartnershipJournal own = PartnershipJournal.of(change.request());
    own.append(
        own.journal(),
        change.proposal(List.of(new ProgramTold(row.id(), row.server(), row.kinds(), active))),
        false,
        change.caller().framework());
  }

  private static void refuse(Reason reason) {
    throw refused(reason);
  }

  private static RollbackException refused(Reason reason) {
    return new RollbackException(new Outcome.Refused<>(List.of(reason)));
  }
}
