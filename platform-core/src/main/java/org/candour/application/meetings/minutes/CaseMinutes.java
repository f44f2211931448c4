package org.candour.application.meetings.minutes;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.papers.AnswerLayout;
import org.candour.application.cases.papers.DeclaredMeanings;
import org.candour.application.cases.papers.PlanText;
import org.candour.application.common.request.CommandContext;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.Passage.Labelled.Row;
import org.candour.document.write.pdf.TableLayout;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.Disagreement;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.SkipReason;
import org.candour.domain.pathway.Step;
import org.candour.domain.quorum.QuorumVerdict;
import org.candour.domain.quorum.vote.Ballot;
import org.candour.domain.quorum.vote.RecordedVotes;
import org.candour.domain.quorum.vote.Vote;
import org.candour.domain.rule.Sentence;
import org.candour.domain.tenancy.PersonNames;
import org.candour.engine.assessment.DecisionOptions;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.text.CaseEntryFormatter;
import org.candour.engine.text.FormattedAnswer;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * Writes the minutes of an item about a case. Answers are laid out by their type and length, so no
 * later change of meaning can reword them.
 */
record CaseMinutes(
    MinutedCase minuted, MinutesLayout layout, Optional<Row> inquorate, Optional<Row> present) {
  /** The most characters in an answer in the table of points. */
  private static final int LONGEST_POINT = 40;

  /** The most characters in the answer that shares the decision's panel. */
  private static final int LONGEST_IN_PANEL = 1_500;

  /** The most characters that fit the narrow column of answers on one line. */
  private static final int NARROW_ANSWER = 10;

  /** An answer in words. */
  private record Answer(Field question, String label, String text) {
    boolean isDissent() {
      return question.id().equals(DecisionEvent.DISSENT);
    }

    boolean isDeparture() {
      return question.id().equals(CommandContext.WHY);
    }

    boolean isPoint() {
      return (question.kind() == FieldKind.YES_NO || question.kind() == FieldKind.CHOICE)
          && text.length() <= LONGEST_POINT;
    }

    Row row() {
      return Row.asked(label, new Passage.Words(text));
    }
  }

  /** Gives the reference, and never the name of anyone that the case is about. */
  String title() {
    CaseView view = minuted.view();
    return view.assessment().matter().map(matter -> matter.type().name()).orElse("Case")
        + " "
        + view.reference();
  }

  List<Passage> passages() {
    List<Passage> passages = new ArrayList<>();
    if (minuted.decided().isEmpty()) {
      List<Row> rows =
          new ArrayList<>(List.of(Row.named(minuted.step(), new Passage.Words(withoutDecision()))));
      inquorate.ifPresent(rows::add);
      passages.add(new Passage.Labelled(rows));
    }
    minuted.decided().forEach(known -> passages.addAll(passages(known)));
    present.ifPresent(row -> passages.add(new Passage.Labelled(List.of(row))));
    if (!minuted.withdrew().isEmpty()) {
      passages.add(new Passage.Labelled(List.of(ItemPassages.withdrew(minuted.withdrew()))));
    }
    passages.addAll(
        ItemPassages.actions(
            "Actions added to " + minuted.view().reference() + " on the day", minuted.actions()));
    return passages;
  }

  private String withoutDecision() {
    if (minuted.item().isDeferred()) {
      return "Deferred to another meeting.";
    }
    return minuted
            .view()
            .assessment()
            .stepDefinition(minuted.item().review(), minuted.item().step())
            .filter(Step::isRepeatableMeeting)
            .isPresent()
        ? "For discussion. No decision was required."
        : "No decision was recorded.";
  }

  private List<Passage> passages(KnownEntry known) {
    JournalEntry entry = known.entry().withEvent(known.event());
    List<Answer> answers = answers(entry);
    List<Answer> points = answers.stream().filter(Answer::isPoint).toList();
    List<Answer> dissent = answers.stream().filter(Answer::isDissent).toList();
    List<Answer> longer = new ArrayList<>(answers);
    longer.removeIf(answer -> answer.isPoint() || answer.isDissent() || answer.isDeparture());

    List<Row> panel = new ArrayList<>(List.of(outcome(known, entry)));
    inquorate.ifPresent(panel::add);
    if (!longer.isEmpty() && longer.get(0).text().length() <= LONGEST_IN_PANEL) {
      panel.add(longer.remove(0).row());
    }
    List<Passage> passages = new ArrayList<>(List.of(Passage.Panel.of(panel)));
    if (!points.isEmpty()) {
      passages.add(table(points));
    }
    List<Row> rows = new ArrayList<>(longer.stream().map(Answer::row).toList());
    rows.addAll(votes(entry, dissent));
    answers.stream()
        .filter(Answer::isDeparture)
        .forEach(reason -> rows.add(departure(entry, reason)));
    rows.addAll(recommendations(known));
    passages.addAll(ItemPassages.labelled(rows));
    return passages;
  }

  /** Gives the recommendations and the responses that were before a meeting about the plan. */
  private List<Row> recommendations(KnownEntry decision) {
    CaseView view = minuted.view();
    String review = minuted.item().review();
    if (view.assessment()
        .stepDefinition(review, minuted.item().step())
        .filter(step -> step.items().makesPlan())
        .isEmpty()) {
      return List.of();
    }
    Journal then = Journal.of(view.history()).asOf(decision.entry().metadata().recorded());
    return PlanText.of(view, review, then).recommendations().stream()
        .map(text -> Row.asked(text.name(), new Passage.Words(text.paragraph())))
        .toList();
  }

  private Row outcome(KnownEntry known, JournalEntry entry) {
    CaseEntryFormatter formatter = minuted.view().formatter();
    JournalEvent event = entry.event();
    String outcome = formatter.title(entry);
    String note = "";
    if (event instanceof DecisionEvent.DecisionMade made) {
      outcome = formatter.choice(entry, made.review(), made.step(), made.option());
    } else if (event instanceof DecisionEvent.EndorsementGiven given) {
      outcome = formatter.choice(entry, given.review(), given.step(), given.outcome());
    } else if (event instanceof DecisionEvent.DisagreementSettled settled) {
      outcome = formatter.choice(entry, settled.review(), settled.step(), settled.option());
      note = "Disagreement settled";
    } else if (Disagreement.in(event).isPresent()) {
      outcome = "Not agreed";
    }
    List<Passage> passages = new ArrayList<>(List.of(new Passage.Outcome(outcome)));
    List<String> details = formatter.sentencesBesidesSitting(entry);
    if (!details.isEmpty()) {
      passages.add(new Passage.Words(String.join(" ", details)));
    }
    formatter.againstPolicy(entry).forEach(flag -> passages.add(new Passage.Words(flag)));
    if (!known.hasEffect()) {
      // The quorum has a row of its own.
      Stream<String> breaches =
          formatter.flags(entry).stream()
              .filter(flag -> flag.kind() == EntryFlag.Kind.BREACH)
              .map(flag -> MinutedFlags.restate(flag.says(), layout))
              .filter(says -> inquorate.isEmpty() || !says.contains(QuorumVerdict.NOT_QUORATE));
      passages.add(
          new Passage.Urgent(
              Stream.concat(Stream.of("This has not taken effect."), breaches)
                  .collect(Collectors.joining(" "))));
    }
    return new Row(minuted.step(), true, note, passages);
  }

  /** Says which rules were overridden, and why. */
  private Row departure(JournalEntry entry, Answer reason) {
    List<Passage> passages = new ArrayList<>();
    minuted.view().formatter().flags(entry).stream()
        .filter(flag -> flag.kind() == EntryFlag.Kind.OVERRIDDEN)
        // An outcome that goes against the policy is flagged beside the outcome.
        .filter(flag -> !DecisionOptions.isAgainstPolicy(flag))
        .forEach(
            flag -> passages.add(new Passage.Words(MinutedFlags.restate(flag.says(), layout))));
    passages.add(new Passage.Words("Reason for not following the procedure: " + reason.text()));
    return new Row("Procedure", true, "", passages);
  }

  /** Leaves out an answer that was erased or never given. */
  private List<Answer> answers(JournalEntry entry) {
    CaseEntryFormatter formatter = minuted.view().formatter();
    List<Field> questions = formatter.fields(entry);
    List<FormattedAnswer> formatted = formatter.of(entry).answers();
    Function<Field, String> labels = labels(entry);
    List<Answer> answers = new ArrayList<>();
    for (int i = 0; i < questions.size(); i++) {
      String label = labels.apply(questions.get(i));
      Value value = entry.event().answers().getOrDefault(questions.get(i).id(), new Value.Erased());
      if (value.open() instanceof Value.Document document) {
        // Its checksum is for the audit trail, and means nothing to a member.
        answers.add(new Answer(questions.get(i), label, "Version " + document.version()));
      } else if (!(value.open() instanceof Value.Erased) && !formatted.get(i).answer().isBlank()) {
        answers.add(new Answer(questions.get(i), label, formatted.get(i).answer()));
      }
    }
    return answers;
  }

  /**
   * Labels answers as the review's report does. The labels are those of the entry's version of the
   * policy, so that a later one cannot reword the minutes.
   */
  private Function<Field, String> labels(JournalEntry entry) {
    if (layout.isBefore(MinutesLayout.GUEST_CHAIRS)) {
      return Field::label;
    }
    CaseView view = minuted.view();
    int version = entry.metadata().framework();
    Optional<ReviewType> type =
        view.assessment()
            .review(minuted.item().review())
            .flatMap(
                review ->
                    view.frameworks()
                        .version(version)
                        .flatMap(policy -> policy.pathway(review.type().id())));
    Map<String, String> own =
        new HashMap<>(
            type.flatMap(ReviewType::report).map(ReportTemplate::labels).orElse(Map.of()));
    type.map(SkipReason::of)
        .orElse(List.of())
        .forEach(reason -> own.put(reason.key(), reason.label()));
    return AnswerLayout.plain(
            DeclaredMeanings.asAt(view.frameworks(), version), RestrictedWords.NONE, own)
        ::label;
  }

  private Passage table(List<Answer> points) {
    int width = points.stream().allMatch(point -> point.text().length() <= NARROW_ANSWER) ? 12 : 30;
    String yes = new Value.YesNo(true).displayText();
    return Passage.Table.of(
        "Points considered in " + minuted.view().reference(),
        List.of(
            TableLayout.Column.left("Point considered", 100 - width),
            TableLayout.Column.right("Answer", width)),
        points.stream()
            .map(
                point ->
                    TableLayout.Row.of(
                        TableLayout.Cell.of(point.label()),
                        point.text().equals(yes)
                            ? TableLayout.Cell.bold(yes)
                            : TableLayout.Cell.of(point.text())))
            .toList());
  }

  /** Gives a count only if the votes were entered. Agreement by everyone needs no row. */
  private List<Row> votes(JournalEntry entry, List<Answer> reasons) {
    RecordedVotes votes = minuted.view().formatter().votes(entry);
    List<String> against = voters(votes, Ballot.NO);
    List<Row> rows = new ArrayList<>();
    List<Passage> dissent = new ArrayList<>();
    if (!votes.assumed() && !votes.votes().isEmpty()) {
      rows.addAll(ItemPassages.votes(votes.summary() + ".", ballot -> voters(votes, ballot)));
    } else if (!against.isEmpty()
        && Disagreement.in(entry.event()).filter(Disagreement::hasProposal).isEmpty()) {
      dissent.add(new Passage.Words(Sentence.and(against) + " disagreed."));
    }
    reasons.forEach(
        reason -> dissent.add(new Passage.Words("Reason for disagreeing: " + reason.text())));
    if (!dissent.isEmpty()) {
      rows.add(new Row("Dissent", true, "", dissent));
    }
    return rows;
  }

  private List<String> voters(RecordedVotes votes, Ballot ballot) {
    return votes.votes().stream()
        .filter(vote -> vote.ballot() == ballot)
        .map(Vote::person)
        .distinct()
        .map(person -> PersonNames.nameOf(minuted.view().names(), person))
        .toList();
  }
}
