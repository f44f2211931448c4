package org.candour.application.policy;

import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.common.command.PolicyVersionCommand;
import org.candour.application.common.command.RollbackException;
import org.candour.application.common.request.CommandContext;
import org.candour.application.common.store.ListingRepository;
import org.candour.application.common.store.StoredFramework;
import org.candour.application.common.store.admin.ProvisioningRepository;
import org.candour.application.common.store.policy.DraftRow;
import org.candour.application.common.store.policy.DraftRow.State;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.application.common.store.policy.RevisionRow;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.application.messaging.mail.PolicyNotifier;
import org.candour.application.messaging.mail.PolicyNotifier.News;
import org.candour.application.people.PartnershipJournal;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.PolicyEvent;
import org.candour.domain.journal.PolicyEvent.PolicyReturned;
import org.candour.domain.pathway.PolicyGap;
import org.candour.domain.rule.Reason;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.people.EffectiveDateCheck;
import org.candour.engine.people.ProposedVersion;
import org.candour.proof.ByteString;

/**
 * Submits drafts for approval and publishes exactly the text that was approved. Each step is an
 * entry in the partnership's journal, validated by the engine.
 */
record VersionCommandHandler(DraftQueries queries, CommandContext context) {

  /** Executes the command and returns the number of the affected version. */
  int execute(PolicyVersionCommand command) {
    if (command instanceof PolicyVersionCommand.SubmitDraft sendDraft) {
      return submit(sendDraft);
    }
    if (command instanceof PolicyVersionCommand.ProposeText proposeText) {
      return propose(proposeText);
    }
    if (command instanceof PolicyVersionCommand.ApproveVersion approveVersion) {
      return approve(approveVersion);
    }
    if (command instanceof PolicyVersionCommand.ReturnVersion returnVersion) {
      write(
          new PolicyReturned(
              returnVersion.version(), returnVersion.text(), reason(returnVersion.reason())));
      queries
          .sent()
          .ifPresent(
              draft -> {
                reopen(draft);
                notifyPeople(
                    queries.writers(draft),
                    News.RETURNED,
                    returnVersion.version(),
                    returnVersion.text());
              });
      return returnVersion.version();
    }
    if (command instanceof PolicyVersionCommand.ConfirmInterpretation confirmReading) {
      return confirmInterpretation(confirmReading);
    }
    return withdraw((PolicyVersionCommand.WithdrawVersion) command);
  }

  /**
   * Withdraws a version and notifies the people involved in any version based on it, which still
   * contains its changes.
   */
  private int withdraw(PolicyVersionCommand.WithdrawVersion withdrawVersion) {
    write(
        new PolicyEvent.PolicyWithdrawn(
            withdrawVersion.version(),
            hash(withdrawVersion.version()),
            reason(withdrawVersion.reason())));
    queries
        .request()
        .tx()
        .partnerships()
        .withdraw(queries.partnership(), withdrawVersion.version(), context.now());
    queries
        .request()
        .data()
        .history()
        .version(withdrawVersion.version())
        .ifPresent(this::expireListingsIfMeaningsDiffer);
    VersionQueries.of(queries).all().stream()
        .filter(
            versionView ->
                versionView.isAhead() && versionView.madeFrom() == withdrawVersion.version())
        .forEach(
            versionView ->
                notifyPeople(
                    versionView.people(),
                    News.KEEPS,
                    versionView.version(),
                    Integer.toString(withdrawVersion.version())));
    return withdrawVersion.version();
  }

  /** Records the confirmation once per interpretation. An earlier confirmation remains valid. */
  private int confirmInterpretation(PolicyVersionCommand.ConfirmInterpretation confirmReading) {
    Framework current = context.caller().framework();
    Optional<Rule> rule = Optional.ofNullable(current.rules().get(confirmReading.rule()));
    String reading = rule.flatMap(Rule::assumed).orElse("");
    ByteString sentence = SetupTaskState.sentenceHash(rule.map(Rule::text).orElse(""), reading);
    ProvisioningRepository repository = queries.request().repository(ProvisioningRepository.class);
    if (!repository.reviewedSentences(queries.partnership()).contains(sentence)) {
      write(new PolicyEvent.InterpretationConfirmed(confirmReading.rule(), reading));
      repository.markReviewed(
          queries.partnership(), sentence, queries.request().person(), context.now());
    }
    return current.version();
  }

  private static Map<String, Value> reason(String reason) {
    return reason.isBlank()
        ? Map.of()
        : Map.of(PolicyReturned.REASON, new Value.Text(reason.strip()));
  }

  private String hash(int version) {
    return queries.request().tx().partnerships().frameworks(queries.partnership()).stream()
        .filter(storedFramework -> storedFramework.version() == version)
        .findFirst()
        .map(storedFramework -> storedFramework.sha256().hex())
        .orElse("");
  }

  private void write(JournalEvent event) {
    PartnershipJournal.append(context, List.of(event));
  }

  /** Notifies the given people, except the user who acted. */
  private void notifyPeople(
      Collection<PersonId> people, News news, int version, String occurrence) {
    new PolicyNotifier(MailEnqueuer.of(context.request()))
        .enqueue(
            people.stream().filter(person -> !person.equals(context.person())).toList(),
            news,
            version,
            occurrence);
  }

  private int submit(PolicyVersionCommand.SubmitDraft sendDraft) {
    DraftRow draft =
        queries
            .find(sendDraft.draft())
            .filter(draftRow -> draftRow.state() == State.OPEN)
            .orElseThrow(() -> RollbackException.notFound("draft"));
    if (draft.revision() != sendDraft.seen()) {
      throw RollbackException.refused(
          Reason.integrity("seen", "The draft has changed since you opened this page.")
              .withRemedy("Review the changes, then send it again."));
    }
    if (queries.changesNothing(draft)) {
      throw RollbackException.refused(
          Reason.integrity(
                  "draft", "This draft is the same as version " + queries.base(draft) + ".")
              .withRemedy("Make a change first, or set the draft aside if you do not need it."));
    }
    return submit(draft, sendDraft.from(), sendDraft.summary());
  }

  /** Creates and submits a draft from the text. A refusal rolls back the draft too. */
  private int propose(PolicyVersionCommand.ProposeText proposeText) {
    if (!queries.request().caller().canEditPolicy()) {
      throw RollbackException.refused(
          Reason.authority("Only the business unit can change the policy.")
              .withRemedy("Ask the business unit to do it."));
    }
    RollbackException.refuseIfAny(queries.texts().garbled(proposeText.asSent()));
    requireValid(proposeText.text());
    PolicyFileImporter files = new PolicyFileImporter(queries);
    PolicyImportResult older = files.merge(proposeText);
    if (older.needsConfirmation() && !proposeText.undoes()) {
      // report a date clash first, or the other version's changes would be reported as reverted
      List<Reason> taken =
          EffectiveDateCheck.of(
              queries.request().data().history(),
              proposeText.from(),
              LondonTime.dayOf(queries.request().now()));
      throw RollbackException.refused(taken.isEmpty() ? older.reasons() : taken);
    }
    DraftRow draft =
        new DraftCommandHandler(queries)
            .createFromExternalText(files.before(proposeText.from()), older.policy());
    if (queries.changesNothing(draft)) {
      throw RollbackException.refused(
          Reason.integrity("text", "This text is the same as version " + draft.basedOn() + ".")
              .withRemedy("Make a change first."));
    }
    return submit(draft, proposeText.from(), ownSummary(draft, proposeText.summary()));
  }

  /**
   * Replaces a summary left over from an earlier version with a generated one, so that the approver
   * is not misled.
   */
  private String ownSummary(DraftRow draft, String given) {
    boolean old =
        queries.request().data().history().versions().stream()
            .anyMatch(earlier -> earlier.changes().strip().equals(given.strip()));
    if (!old) {
      return given;
    }
    String base = queries.published(queries.base(draft)).map(PolicyText::text).orElse("");
    List<String> chapters =
        queries.texts().changed(base, queries.newest(draft).text()).stream()
            .map(sentence -> "“" + sentence.chapter() + "”")
            .distinct()
            .toList();
    return chapters.isEmpty()
        ? "No changes to the wording."
        : "Changes in " + Sentence.and(chapters) + ".";
  }

  private int submit(DraftRow draft, LocalDate from, String summary) {
    RollbackException.refuseIfAny(new EffectiveDateValidator(queries).validate(draft, from));
    int version = queries.request().data().history().newest() + 1;
    PolicyText written = queries.newest(draft);
    requireValid(written.text());
    requireReasons(draft, written);
    // a version published during drafting may have taken a new rule's number
    PolicyText newest =
        queries
            .published(queries.base(draft))
            .map(base -> queries.renumberNewRules(base, written, written))
            .orElse(written);
    String text = queries.texts().released(newest.text(), version, from, summary.strip());
    DraftRow next = draft.nextRevision().withState(State.SENT);
    queries.store().update(queries.partnership(), next);
    queries
        .store()
        .revise(
            queries.partnership(),
            draft.id(),
            new RevisionRow(
                next.revision(),
                queries.request().person(),
                context.now(),
                RevisionRow.Kind.SENT,
                0,
                List.of()),
            new PolicyText(text, newest.examples()));
    Set<PersonId> writers = queries.writers(draft);
    String hash = ByteString.utf8(text).sha256().hex();
    write(new PolicyEvent.PolicySubmitted(version, from, hash, writers));
    Framework sent = queries.texts().framework(ByteString.utf8(text));

    if (!sent.gaps().isEmpty()) {
      throw RollbackException.refused(sent.gaps().stream().map(PolicyGap::reason).toList());
    }
    notifyPeople(
        new PolicyApprovers(queries.request()).eligible(writers), News.APPROVE, version, hash);
    return version;
  }

  private void requireReasons(DraftRow draft, PolicyText written) {
    List<Reason> missing =
        queries
            .published(queries.base(draft))
            .map(base -> queries.texts().unexplainedDepartures(base.text(), written.text()))
            .orElse(List.of());
    RollbackException.refuseIfAny(missing);
  }

  /** Rejects an invalid text, because its version number and date cannot be set. */
  private void requireValid(String text) {
    List<Reason> errors = queries.texts().errors(queries.partnership(), text);
    RollbackException.refuseIfAny(errors);
  }

  private int approve(PolicyVersionCommand.ApproveVersion approveVersion) {
    Optional<ProposedVersion> waiting =
        ProposedVersion.in(PartnershipJournal.of(context.request()).journal().entries()).stream()
            .filter(ProposedVersion::isPending)
            .findFirst();
    write(new PolicyEvent.PolicyApproved(approveVersion.version(), approveVersion.text()));
    LocalDate from = waiting.orElseThrow().sent().from();
    DraftRow draft = queries.sent().orElseThrow();
    PolicyText policy = queries.newestAsStored(draft);
    ByteString text = ByteString.utf8(policy.text());
    if (!text.sha256().hex().equals(approveVersion.text())) {
      throw new IllegalStateException("The submitted policy text differs from the stored text");
    }
    // This also checks that it still parses, in case the service was upgraded.
    Framework approved = queries.texts().framework(text);

    expireListingsIfMeaningsDiffer(approved);
    queries
        .request()
        .tx()
        .partnerships()
        .publish(
            queries.partnership(),
            new StoredFramework(
                approveVersion.version(), from, text, text.sha256(), context.now()));
    queries
        .store()
        .saveExamples(queries.partnership(), approveVersion.version(), policy.examples());
    queries.store().update(queries.partnership(), draft.withState(State.PUBLISHED));
    return approveVersion.version();
  }

  /** Lists show whom a case is about, which depends on what its facts mean. */
  private void expireListingsIfMeaningsDiffer(Framework changed) {
    List<Framework> others =
        queries.request().data().history().versions().stream()
            .filter(version -> version.version() != changed.version())
            .toList();
    if (!new FrameworkHistory(others).meanings().equals(changed.meanings())) {
      context.repository(ListingRepository.class).expireAll(queries.partnership(), context.now());
    }
  }

  /** Reopens a returned draft, or sets it aside if another draft has been opened since. */
  private void reopen(DraftRow draft) {
    queries
        .store()
        .update(
            queries.partnership(),
            draft.withState(queries.open().isPresent() ? State.ASIDE : State.OPEN));
  }
}
