package org.candour.application.letters;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.document.pdf.GeneratedPaper;
import org.candour.document.pdf.Passage;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.pathway.Step;
import org.candour.domain.time.EventTime;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;

/**
 * Builds the text of a letter from the writer's view of the case, with marked placeholders for
 * missing information.
 *
 * <p>Only the national Panel gets names and free-text reasons. Other recipients get the case
 * reference, because anyone might open the letter.
 */
record LetterBuilder(CaseView view, Addressee to, LocalDate today) {
  private static final String MARKING = "OFFICIAL-SENSITIVE";
  private static final String WHO_TO_RING = "who to ring";

  GeneratedPaper paper() {
    List<Passage> passages = new ArrayList<>();
    passages.add(
        new Passage.Words(
            "To: " + to.name() + "\n" + placeholder("the address, or whom it is for")));
    passages.add(
        new Passage.Words(
            "From: "
                + view.caller().framework().name()
                + "\n"
                + LondonTime.format(today)
                + "\nOur reference: "
                + view.reference()));
    switch (to.kind()) {
      case NATIONAL -> panel(passages);
      case AGENCY -> agency(passages);
      case REFERRER -> referrer(passages);
    }
    to.kind().policyText(view.framework()).map(Passage.Words::new).ifPresent(passages::add);
    passages.add(new Passage.Heading("If you have a question"));
    passages.add(
        new Passage.Words(
            Optional.ofNullable(view.framework().words().get(WHO_TO_RING))
                .orElseGet(() -> placeholder("who to ring, and the number"))));
    passages.add(
        new Passage.Words(
            view.caller().name() + "\n" + String.join(", ", view.caller().capacities())));
    return new GeneratedPaper(
        "Case " + view.reference() + ": " + review().type().name(), MARKING, passages);
  }

  private ReviewStatus review() {
    return to.review();
  }

  /** Returns a conspicuous placeholder that can be found by searching for a bracket. */
  private static String placeholder(String what) {
    return "[TO FILL IN: " + what + "]";
  }

  private void panel(List<Passage> passages) {
    passages.add(
        new Passage.Words(
            "We write to tell you what has been decided in this case, and why. It was referred to"
                + " us on "
                + review().opened().words()
                + "."));
    passages.add(new Passage.Heading("Who it is about"));
    String who = CaseSubject.of(view.assessment().facts()).words();
    passages.add(
        new Passage.Words(who.isEmpty() ? placeholder("the name and date of birth") : who));
    passages.add(new Passage.Heading("What happened, and when"));
    List<String> days = keyDates();
    passages.add(
        days.isEmpty()
            ? new Passage.Words(placeholder("the day of the incident"))
            : new Passage.Points(days));
    passages.add(new Passage.Words(placeholder("what happened, in a few sentences")));
    addDecisions(passages);
    passages.add(new Passage.Heading("Who took part"));
    passages.add(points(respondingAgencies(), "the agencies that took part"));
    passages.add(new Passage.Heading("Safety, and what has been learnt"));
    passages.add(
        new Passage.Points(
            List.of(
                placeholder("whether the children involved are safe now"),
                placeholder("what has been learnt already, and who is told of it"),
                placeholder("what more could be learnt, or why there is nothing more"))));
  }

  /** Returns the case's key dates, excluding personal ones such as dates of birth. */
  private List<String> keyDates() {
    return view.framework().facts().values().stream()
        .filter(field -> !field.personal())
        .filter(field -> field.kind() == FieldKind.DAY || field.kind() == FieldKind.MOMENT)
        .flatMap(
            field ->
                view.assessment().facts().of(field.id()) instanceof Value.Moment moment
                    ? Stream.of(field.label() + ": " + moment.words())
                    : Stream.empty())
        .toList();
  }

  private List<String> respondingAgencies() {
    Set<String> agencies = new TreeSet<>();
    review().steps().forEach(step -> agencies.addAll(step.byAgency().keySet()));
    return agencies.stream().map(view.framework().register()::agencyName).sorted().toList();
  }

  private void agency(List<Passage> passages) {
    passages.add(
        new Passage.Words(
            "We write about case "
                + view.reference()
                + initials()
                + ". It was referred to us on "
                + review().opened().words()
                + "."));
    passages.add(new Passage.Heading("What we ask of you"));
    List<String> asked =
        due(due -> due.owes().equals("agency:" + to.agency())).map(LetterBuilder::byWhen).toList();
    passages.add(
        asked.isEmpty()
            ? new Passage.Words("Nothing is asked of you at present.")
            : new Passage.Points(asked));
    addDecisions(passages);
  }

  private void referrer(List<Passage> passages) {
    passages.add(
        new Passage.Words(
            "Thank you for your referral, which we received on "
                + review().opened().words()
                + ". It is case "
                + view.reference()
                + initials()
                + "."));
    addDecisions(passages);
    passages.add(new Passage.Heading("What happens next"));
    passages.add(
        points(
            due(due -> due.dueBefore().isPresent()).limit(3).map(LetterBuilder::byWhen).toList(),
            "what happens next"));
  }

  private String initials() {
    String initials = CaseSubject.of(view.assessment().facts()).initials();
    return initials.isEmpty() ? "" : " (" + initials + ")";
  }

  private static Passage points(List<String> all, String missing) {
    return all.isEmpty() ? new Passage.Words(placeholder(missing)) : new Passage.Points(all);
  }

  private Stream<StepDeadline> due(java.util.function.Predicate<StepDeadline> which) {
    return review().steps().stream()
        .flatMap(step -> step.due().stream())
        .filter(due -> due.isOpen() && !due.target())
        .filter(which)
        .sorted(StepDeadline.SOONEST);
  }

  private static String byWhen(StepDeadline due) {
    return due.stepName()
        + due.dueBefore()
            .map(before -> ", by " + LondonTime.format(LondonTime.lastDay(before)))
            .orElse("");
  }

  /** Adds each decision with the reasons that the recipient may see. */
  private void addDecisions(List<Passage> passages) {
    passages.add(new Passage.Heading("What was decided, and why"));
    List<StepStatus> decisions =
        review().steps().stream()
            .filter(step -> step.step() instanceof Step.Decision)
            .filter(step -> step.outcomeLabel().isPresent() && step.met().isPresent())
            .sorted(Comparator.comparing(step -> step.met().map(EventTime::start).orElseThrow()))
            .toList();
    decisions.forEach(
        step ->
            passages.add(
                new Passage.Answer(
                    step.step().name() + ": " + step.outcomeLabel().orElseThrow(),
                    "Decided on " + step.met().orElseThrow().words() + ".\n" + why(step))));
    if (decisions.isEmpty()) {
      passages.add(
          new Passage.Words(placeholder("what was decided: the case has no decision yet")));
    }
  }

  private String why(StepStatus step) {
    List<String> reasons =
        view.history().stream()
            .filter(entry -> step.place().equals(Optional.of(entry.place())))
            .flatMap(this::reasons)
            .toList();
    return reasons.isEmpty() ? placeholder("why, naming nobody") : String.join("\n", reasons);
  }

  private Stream<String> reasons(JournalEntry entry) {
    return view.words().fields(entry).stream()
        .filter(field -> to.kind() == LetterKind.NATIONAL || !field.personal())
        .map(field -> formatAnswer(field, entry));
  }

  private static String formatAnswer(Field field, JournalEntry entry) {
    return field.label()
        + ": "
        + field.words(entry.what().answers().getOrDefault(field.id(), new Value.Nil()));
  }
}
