package org.candour.engine.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.candour.domain.body.Actor;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Markup;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.AccessEvent;
import org.candour.domain.journal.AuditEvent;
import org.candour.domain.journal.ContactEvent;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.Disagreement;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.EntryMetadata;
import org.candour.domain.journal.ErasureEvent;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.FurtherReferralEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.LogEvent;
import org.candour.domain.journal.ProceedingsEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.ReportEvent.ReportFiguresFrozen;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.pathway.ScrutinyRules;
import org.candour.domain.pathway.SkipReason;
import org.candour.domain.pathway.Step;
import org.candour.domain.quorum.vote.RecordedVotes;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.DecisionOptions;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.audit.AuditFields;
import org.candour.engine.contacts.ContactFields;
import org.candour.engine.family.Deaths;
import org.candour.engine.family.Family;
import org.candour.engine.progress.ReviewOutcome;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.referrals.CaseReferrals;
import org.candour.engine.reports.ProceedingsUpdate;
import org.candour.engine.validation.Journal;

/**
 * Describes a case's entries in its framework's terms.
 *
 * @param frameworks all versions, since each entry is described by the version it was validated
 *     against
 * @param history all visible entries, since later ones correct earlier ones
 * @param people maps a person to the name shown to this reader
 */
public record CaseEntryFormatter(
    Framework framework,
    Assessment assessment,
    FrameworkHistory frameworks,
    List<JournalEntry> history,
    Function<PersonId, String> people) {

  /** Describes an entry in full. */
  public FormattedEntry of(JournalEntry entry) {
    EntryMetadata metadata = entry.metadata();
    EntryText text = text(entry);
    return new FormattedEntry(
        entry,
        text.title(),
        text.sentences(),
        author(metadata.by()),
        answers(entry),
        new CorrectedEntry(entry, history).describeCorrections(framework),
        flags(entry));
  }

  /** No operator writes in a case: the service does, such as when it redacts an erased name. */
  private String author(Actor by) {
    if (by.equals(Actor.SERVICE)) {
      return "Candour, automatically";
    }
    if (by.equals(Actor.RESTORE)) {
      return "Candour, after a restore from a backup";
    }
    String name = people.apply(by.person());
    if (name.equalsIgnoreCase(by.capacity())) {
      return by.capacity();
    }
    return by.capacity().isEmpty() ? name : name + ", " + by.capacity();
  }

  private CaseNames names(Optional<Framework> entryFramework) {
    return new CaseNames(framework, assessment, entryFramework, history, people);
  }

  private EntryText text(JournalEntry entry) {
    if (entry.event() instanceof CorrectionEvent.Corrected redaction && entry.isRedaction()) {
      return EntryText.of("Erased words were removed from entry " + redaction.sequence());
    }
    if (entry.event() instanceof FamilyEvent event
        && DeathEntryFormatter.describes(event)
        && (Deaths.isRecordedBy(event) || Deaths.isWithdrawnBy(event))) {
      return DeathEntryFormatter.text(
          event, Family.includingRemoved(history).withFacts(assessment.facts(), framework));
    }
    if (entry.event() instanceof AccessEvent.ConflictDeclared conflict
        && entry.metadata().by().equals(Actor.SERVICE)) {
      return EntryText.of(
          "Conflict of interest carried over: " + people.apply(conflict.person()),
          "They can no longer see this case.");
    }
    if (entry.event() instanceof ContactEvent contact) {
      return new ContactEntryFormatter(names(frameworkOf(entry)), Journal.of(history))
          .text(contact);
    }
    return entry.event() instanceof FamilyEvent event
        ? FamilyEntryFormatter.text(event, history)
        : CaseEventFormatter.text(entry.event(), names(frameworkOf(entry)));
  }

  private Optional<Framework> frameworkOf(JournalEntry entry) {
    return frameworks.version(entry.metadata().framework());
  }

  /** Returns an entry's title. */
  public String title(JournalEntry entry) {
    return text(entry).title();
  }

  /** Returns a step's name. */
  public String step(String review, String step) {
    return names(Optional.empty()).step(review, step);
  }

  /** Returns the label of a step's option, outcome or answer. */
  public String choice(String review, String step, String id) {
    return names(Optional.empty()).choice(review, step, id);
  }

  /** Returns the label of an option, in the version that an entry was validated against. */
  public String choice(JournalEntry entry, String review, String step, String id) {
    return names(frameworkOf(entry)).choice(review, step, id);
  }

  /** Returns an entry's sentences, apart from those on who met, voted and withdrew. */
  public List<String> sentencesBesidesSitting(JournalEntry entry) {
    List<String> sentences = new ArrayList<>(text(entry).sentences());
    if (entry.event() instanceof DecisionEvent event) {
      sentences.removeAll(
          new DecisionEntryFormatter(names(frameworkOf(entry)))
              .sitting(event, event.basedOnSitting()));
    }
    return sentences;
  }

  /** Returns the votes of the meeting that an entry records, if any. */
  public RecordedVotes votes(JournalEntry entry) {
    return entry
        .event()
        .basedOnSitting()
        .map(
            sitting ->
                new DecisionEntryFormatter(names(frameworkOf(entry))).votes(entry.event(), sitting))
        .orElseGet(() -> new RecordedVotes(List.of(), false));
  }

  /**
   * Returns an entry's flags as they are shown. A stored one may count votes that nobody entered.
   */
  public List<EntryFlag> flags(JournalEntry entry) {
    RecordedVotes votes = votes(entry);
    return entry.verdict().marks().stream()
        .map(flag -> new EntryFlag(flag.kind(), flag.rule(), votes.restate(flag.says())))
        .toList();
  }

  /** Returns the flags which say that a decision's outcome goes against the policy. */
  public List<String> againstPolicy(JournalEntry entry) {
    return flags(entry).stream()
        .filter(DecisionOptions::isAgainstPolicy)
        .map(EntryFlag::says)
        .toList();
  }

  /** Formats a case fact. Some facts answer a question asked only in one of the case's reviews. */
  public FormattedAnswer fact(String id, Value value) {
    return framework
        .field(id)
        .or(() -> questions().filter(field -> field.id().equals(id)).findFirst())
        .map(field -> FormattedAnswer.of(field, value))
        .orElseGet(() -> new FormattedAnswer(id, value.displayText()));
  }

  /** Returns the questions of the framework versions that the case's reviews use. */
  private Stream<Field> questions() {
    return assessment.all().stream().flatMap(review -> review.type().questions());
  }

  private List<FormattedAnswer> answers(JournalEntry entry) {
    Map<String, Value> values = entry.event().answers();
    return fields(entry).stream()
        .map(
            field ->
                FormattedAnswer.of(
                    field,
                    Markup.readable(values.getOrDefault(field.id(), new Value.Nil()), values)))
        .toList();
  }

  /** Returns the fields that an entry answers, in the order they were asked. */
  public List<Field> fields(JournalEntry entry) {
    if (!(entry.event() instanceof ProgressEvent.StepDone
        || entry.event() instanceof CorrectionEvent.Corrected)) {
      return unlabelledFields(entry);
    }
    RestrictedContent restricted = RestrictedContent.in(history);
    return unlabelledFields(entry).stream()
        .map(field -> restricted.labelled(entry.sequence(), field))
        .toList();
  }

  private List<Field> unlabelledFields(JournalEntry entry) {
    if (DeathEntryFormatter.describes(entry.event())) {
      return DeathEntryFormatter.fields(entry.event());
    }
    if (entry.event() instanceof FamilyEvent event
        && !(event instanceof FamilyEvent.SubjectRecorded)) {
      return FamilyEntryFormatter.fields(event, history);
    }
    Map<String, Value> values = entry.event().answers();
    List<Field> fields = new ArrayList<>();
    if (entry.event() instanceof FurtherReferralEvent further) {
      new CaseReferrals(Journal.of(history), frameworks.versions())
          .containing(further)
          .ifPresent(referral -> fields.addAll(FurtherReferralFormatter.fields(further, referral)));
    }
    if (entry.event() instanceof CorrectionEvent.Corrected correction) {
      history.stream()
          .filter(
              earlier ->
                  earlier.sequence() == correction.sequence()
                      && earlier.sequence() < entry.sequence())
          .flatMap(earlier -> unlabelledFields(earlier).stream())
          .filter(f -> f.id().equals(correction.field()) && values.containsKey(f.id()))
          .forEach(fields::add);
    }
    if (entry.event() instanceof ProceedingsEvent) {
      ProceedingsUpdate.FIELDS.stream()
          .filter(f -> values.containsKey(f.id()))
          .forEach(fields::add);
    }
    if (entry.event() instanceof AuditEvent) {
      AuditFields.ALL.stream().filter(f -> values.containsKey(f.id())).forEach(fields::add);
    }
    if (entry.event() instanceof ContactEvent contact) {
      ContactFields.of(contact).stream()
          .filter(f -> values.containsKey(f.id()))
          .forEach(fields::add);
    }
    questions(entry).stream()
        .map(PathwayQuestion::field)
        .filter(f -> values.containsKey(f.id()))
        .filter(f -> fields.stream().noneMatch(known -> known.id().equals(f.id())))
        .forEach(fields::add);
    framework.facts().values().stream()
        .filter(f -> values.containsKey(f.id()))
        .filter(f -> fields.stream().noneMatch(known -> known.id().equals(f.id())))
        .forEach(fields::add);
    values.keySet().stream()
        // a format, the withdrawal marker and a box's earlier number are not answers
        .filter(id -> !id.equals(Markup.FORMAT))
        .filter(id -> !id.equals(CorrectionEvent.Corrected.WITHDRAWN))
        .filter(id -> !id.startsWith(ReportEvent.ReportSectionSaved.EARLIER_BOX))
        // the entry's text names the proposed outcome
        .filter(id -> !id.equals(Disagreement.PROPOSED) || Disagreement.in(entry.event()).isEmpty())
        .filter(id -> fields.stream().noneMatch(f -> f.id().equals(id)))
        .sorted()
        .map(
            id ->
                reportAnswer(framework, id)
                    .or(() -> skipReason(entry, id))
                    .orElseGet(() -> builtInField(id)))
        .forEach(fields::add);
    return fields;
  }

  private Optional<Field> skipReason(JournalEntry entry, String id) {
    return entry.event() instanceof DecisionEvent decision
        ? SkipReason.stepOf(id)
            .flatMap(step -> names(frameworkOf(entry)).findStep(decision.review(), step))
            .map(step -> new SkipReason(step).field())
        : Optional.empty();
  }

  /** An answer in a report is labelled with its question. */
  private static Optional<Field> reportAnswer(Framework framework, String id) {
    return ReportEvent.ReportSectionSaved.questionOf(id)
        .flatMap(framework::field)
        .map(question -> Field.ofPersonal(id, question.label(), FieldKind.NARRATIVE));
  }

  /** Creates a field for a built-in answer, such as a reason, that no framework defines. */
  private Field builtInField(String id) {
    return switch (id) {
      case ScrutinyAuditEvent.OWN_OPTION ->
          new Field(
              id,
              FrameworkNames.builtInLabel(id),
              Optional.empty(),
              FieldKind.CHOICE,
              decisionOptions(),
              true);
      case ScrutinyAuditEvent.TOTALS ->
          AuditFields.group(
              id,
              FrameworkNames.builtInLabel(id),
              textPart(ScrutinyAuditEvent.LABEL, "Measure"),
              textPart(ScrutinyAuditEvent.RESULT, "Result"));
      case ScrutinyAuditEvent.CHALLENGED ->
          AuditFields.group(
              id,
              FrameworkNames.builtInLabel(id),
              textPart(ScrutinyAuditEvent.POSITION, "Position in the sample"),
              textPart(ScrutinyAuditEvent.RESULT, "Who answers"));
      case ReportFiguresFrozen.TABLES ->
          AuditFields.group(
              id, FrameworkNames.builtInLabel(id), textPart(ReportFiguresFrozen.TITLE, "Title"));
      case LogEvent.DAY -> Field.ofPersonal(id, "Date of the call or email", FieldKind.DAY);
      case LogEvent.SENT -> Field.ofPersonal(id, "Sent", FieldKind.MOMENT);
      default -> builtInText(id);
    };
  }

  /** Returns the options of the decisions that a scrutineer can audit. */
  private List<Option> decisionOptions() {
    return assessment.reviews().stream()
        .flatMap(review -> ReviewOutcome.mainDecisions(review.type()).stream())
        .flatMap(decision -> decision.options().stream())
        .map(option -> new Option(option.id(), option.label()))
        .toList();
  }

  private static Field textPart(String id, String label) {
    return Field.ofPersonal(id, label, FieldKind.TEXT);
  }

  private static Field builtInText(String id) {
    return Field.ofPersonal(
        id,
        switch (id) {
          case "why", "reason" -> "Reason";
          case ReviewEvent.CasePassedOn.AREA -> "Other area";
          case ReviewEvent.CasePassedOn.REFERENCE -> "Other area’s reference";
          case ScrutinyEvent.ScrutinyNoted.TEXT -> "Comments";
          case CorrectionEvent.Corrected.HAPPENED -> "Date it happened";
          case ErasureEvent.ValuesErased.DRAFTS -> "Drafts erased";
          default -> FrameworkNames.builtInLabel(id);
        },
        FieldKind.NARRATIVE);
  }

  /**
   * Returns the entry's questions. Referral questions apply only to referrals and corrections,
   * because their ids may clash with a reason given elsewhere.
   */
  private List<PathwayQuestion> questions(JournalEntry entry) {
    if (entry.event() instanceof ScrutinyAuditEvent.WorksheetSaved
        || entry.event() instanceof ScrutinyAuditEvent.WorksheetFiled) {
      return worksheetQuestions(entry);
    }
    String step = text(entry).step();
    boolean referral =
        entry.event() instanceof ReviewEvent.ReviewOpened
            || entry.event() instanceof CorrectionEvent.Corrected;
    return step.isEmpty() && !referral ? List.of() : questions(step, frameworkOf(entry));
  }

  /** A worksheet is kept in the sampled case, but its questions belong to a type of audit. */
  private List<PathwayQuestion> worksheetQuestions(JournalEntry entry) {
    return Stream.concat(frameworkOf(entry).stream(), frameworks.versions().stream())
        .flatMap(version -> version.matterTypes().stream())
        .filter(type -> ScrutinyRules.reportStep(type).isPresent())
        .flatMap(type -> ScrutinyRules.worksheet(type).stream())
        .toList();
  }

  private List<PathwayQuestion> questions(String step, Optional<Framework> judged) {
    List<PathwayQuestion> questions = new ArrayList<>();
    assessment.all().stream()
        .map(ReviewStatus::type)
        .flatMap(
            type ->
                Stream.concat(
                    judged.flatMap(framework -> framework.pathway(type.id())).stream(),
                    Stream.of(type)))
        .forEach(
            type -> {
              type.step(step).map(Step::questions).ifPresent(questions::addAll);
              if (step.isEmpty()) {
                questions.addAll(type.referral().questions());
              }
            });
    return questions;
  }
}
