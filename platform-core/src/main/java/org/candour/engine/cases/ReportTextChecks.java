package org.candour.engine.cases;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.FieldKind;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.referrals.CaseReferrals;
import org.candour.engine.reports.LaterReply;
import org.candour.engine.reports.ReportStatus;
import org.candour.engine.reports.ReviewAnswer;
import org.candour.engine.reports.ReviewAnswers;
import org.candour.engine.validation.Journal;

/**
 * Finds the sections of a report that someone has to check before it is signed off.
 *
 * <p>Text drafted from the record was true when it was given, so it needs a check even if it has
 * been edited. Other text counts as checked when it is first saved. Either needs another check if
 * the record that it rests on differs from the record at that entry.
 */
public final class ReportTextChecks {

  /** Why a section has to be checked. */
  public enum Need {
    COPIED,
    /** All that it copies is a statement about the present, in a box of its own. */
    STATEMENT,
    FACTS_CHANGED,
    SOURCE_CHANGED
  }

  /** What is recorded about the people in a case. */
  private record People(
      Map<String, Map<String, Value>> facts, List<FamilyMember> subjects, List<String> died) {}

  /** An answer without its question's wording, which a new policy may change. */
  private record Source(long sequence, String question, Value value) {

    static Source of(ReviewAnswer answer) {
      return new Source(answer.sequence(), answer.field().id(), answer.value().open());
    }
  }

  /**
   * The record as it was at one entry.
   *
   * @param copied the sources of each section's draft, by section id
   */
  private record Snapshot(
      People people,
      Map<String, Set<Source>> copied,
      Map<String, Set<Source>> statements,
      Set<Source> quotable) {
    Set<Source> statementsIn(String section) {
      return statements.getOrDefault(section, Set.of());
    }

    Set<Source> copiedInto(String section) {
      return copied.getOrDefault(section, Set.of());
    }
  }

  private final CaseFile caseFile;
  private final ReviewStatus review;
  private final ReportTemplate template;
  private final ReportStatus status;
  private final Map<Long, Snapshot> snapshots = new HashMap<>();

  /** Reads the report of a review that has one, from the case's whole journal. */
  public ReportTextChecks(CaseFile caseFile, ReviewStatus review) {
    this.caseFile = caseFile;
    this.review = review;
    this.template = review.type().report().orElseThrow();
    this.status = ReportStatus.of(review.review(), caseFile.journal());
  }

  /** Returns the sequence number of the latest entry that is not work on a report. */
  public long recordVersion() {
    return recordVersionAt(Long.MAX_VALUE);
  }

  /** Returns the sections to check, by id and in order. A signed report has none. */
  public Map<String, Need> outstanding() {
    Map<String, Need> needs = new LinkedHashMap<>();
    if (status.state() != ReportStatus.State.SIGNED_OFF) {
      for (ReportTemplate.Section section : template.sections()) {
        need(section).ifPresent(need -> needs.put(section.id(), need));
      }
    }
    return needs;
  }

  private Optional<Need> need(ReportTemplate.Section section) {
    String id = section.id();
    boolean emptied =
        status.savedText(id).filter(Value.Nil.class::isInstance).isPresent()
            && !status.hasAgencyBoxes(id);
    boolean inText = !emptied && !at(Long.MAX_VALUE).copiedInto(id).isEmpty();
    boolean copied = inText || !at(Long.MAX_VALUE).statementsIn(id).isEmpty();
    if (!copied && !hasSavedWords(section)) {
      return Optional.empty();
    }
    Optional<Long> checked = lastChecked(id, copied);
    if (checked.isEmpty()) {
      return copied ? Optional.of(inText ? Need.COPIED : Need.STATEMENT) : Optional.empty();
    }
    // A version that was submitted later may hold a change that has since been undone.
    return changeSince(checked.get(), section)
        .or(
            () ->
                status
                    .fixedVersion()
                    .map(JournalEntry::sequence)
                    .filter(submitted -> submitted > checked.get())
                    .flatMap(submitted -> changeSince(submitted, section)));
  }

  private boolean hasSavedWords(ReportTemplate.Section section) {
    return Stream.concat(
                status.savedText(section.id()).stream(),
                section.answers().stream().map(status.answers()::get))
            .anyMatch(Value.Text.class::isInstance)
        || (!status.recommendations().isEmpty()
            && review.type().report().orElseThrow().listsRecommendations(section));
  }

  private Optional<Long> lastChecked(String section, boolean copied) {
    Optional<Long> checked = Optional.empty();
    boolean edited = false;
    boolean replaced = false;
    for (JournalEntry entry : caseFile.journal()) {
      if (!(entry.event() instanceof ReportEvent event)
          || !event.review().equals(review.review())) {
        continue;
      }
      if (event instanceof ReportEvent.ReportTextChecked check
          && check.sections().contains(section)) {
        checked = Optional.of(entry.sequence());
      } else if (event instanceof ReportEvent.ReportSectionSaved saved
          && saved.section().equals(section)) {
        boolean hasText = saved.answers().containsKey(ReportEvent.ReportSectionSaved.TEXT);
        if (copied && !hasText && (edited || (replaced && !saved.replacesCopies()))) {
          checked = Optional.empty(); // drafting it again brings back what was edited out
        } else if (!copied && checked.isEmpty()) {
          checked = Optional.of(entry.sequence());
        }
        edited = hasText;
        replaced = saved.replacesCopies();
      }
    }
    return checked;
  }

  /** Returns what has changed for a section since an entry. Saved words may quote any source. */
  Optional<Need> changeSince(long sequence, ReportTemplate.Section section) {
    Snapshot then = at(sequence);
    Snapshot now = at(Long.MAX_VALUE);
    if (!then.people().equals(now.people())) {
      return Optional.of(Need.FACTS_CHANGED);
    }
    boolean changed =
        !then.copiedInto(section.id()).equals(now.copiedInto(section.id()))
            || !then.statementsIn(section.id()).equals(now.statementsIn(section.id()))
            || (hasSavedWords(section)
                && Stream.concat(Stream.of(sequence), savesAfter(sequence, section.id()))
                    .anyMatch(written -> !now.quotable().containsAll(at(written).quotable())));
    return changed ? Optional.of(Need.SOURCE_CHANGED) : Optional.empty();
  }

  private Stream<Long> savesAfter(long sequence, String section) {
    return caseFile.journal().stream()
        .filter(
            entry ->
                entry.event() instanceof ReportEvent.ReportSectionSaved saved
                    && saved.review().equals(review.review())
                    && saved.section().equals(section))
        .map(JournalEntry::sequence)
        .filter(saved -> saved > sequence);
  }

  private long recordVersionAt(long sequence) {
    return caseFile.journal().stream()
        .filter(entry -> entry.sequence() <= sequence && !(entry.event() instanceof ReportEvent))
        .mapToLong(JournalEntry::sequence)
        .max()
        .orElseThrow();
  }

  private Snapshot at(long sequence) {
    return snapshots.computeIfAbsent(recordVersionAt(sequence), this::read);
  }

  private Snapshot read(long sequence) {
    CaseFile then =
        caseFile.withJournal(
            caseFile.journal().stream().filter(entry -> entry.sequence() <= sequence).toList());
    Journal journal = then.journal();
    Instant recorded =
        journal.stream()
            .map(entry -> entry.metadata().recorded())
            .max(Instant::compareTo)
            .orElseThrow();
    Assessment assessment = new CaseAssessor(then, recorded, recorded).assessStatusOnly();
    Framework framework = caseFile.frameworkOf(review).orElseThrow();
    ReviewAnswers answers =
        new ReviewAnswers(
            framework,
            assessment.facts(),
            assessment.review(review.review()).orElse(review),
            new CaseReferrals(journal, caseFile.frameworks().versions()),
            true);
    RestrictedContent restricted = RestrictedContent.in(journal);
    Map<String, Set<Source>> copied = new HashMap<>();
    Map<String, Set<Source>> statements = new HashMap<>();
    List<LaterReply> replies =
        status.hasLaterReplies() ? answers.laterReplies(template) : List.of();
    for (ReportTemplate.Section section : template.sections()) {
      List<ReviewAnswer> drafted = new ArrayList<>(answers.copiedInto(section, template));
      if (section.shows().contains(ReportTemplate.Listing.AGENCIES)) {
        replies.stream().filter(LaterReply::copied).map(LaterReply::answer).forEach(drafted::add);
      }
      copied.put(section.id(), sources(drafted, restricted));
      if (status.hasSummaryPage()) {
        statements.put(section.id(), sources(answers.statementsIn(section, template), restricted));
      }
    }
    Set<Source> quotable =
        Stream.concat(answers.quotable(template), replies.stream().map(LaterReply::answer))
            .filter(answer -> answer.isNarrative() || answer.field().kind() == FieldKind.CHRONOLOGY)
            .map(Source::of)
            .collect(Collectors.toSet());
    return new Snapshot(
        people(journal, assessment.facts(), framework), copied, statements, quotable);
  }

  private static Set<Source> sources(List<ReviewAnswer> answers, RestrictedContent restricted) {
    return answers.stream()
        .map(Source::of)
        .filter(source -> !restricted.covers(source.sequence(), source.question()))
        .collect(Collectors.toSet());
  }

  private static People people(Journal journal, Facts facts, Framework framework) {
    Map<String, Map<String, Value>> bySubject = new HashMap<>();
    facts.bySubject().forEach((subject, own) -> bySubject.put(subject, known(own)));
    Family family = Family.of(journal, Instant.MAX).withFacts(facts, framework);
    return new People(
        bySubject,
        family.subjects(),
        family.members().stream().filter(FamilyMember::hasDied).map(FamilyMember::id).toList());
  }

  private static Map<String, Value> known(Facts facts) {
    return facts.values().keySet().stream()
        .filter(id -> !(facts.of(id) instanceof Value.NotKnown))
        .collect(Collectors.toMap(id -> id, facts::of));
  }
}
