package org.candour.casework.letters;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.candour.casework.cases.CaseView;
import org.candour.criteria.Value;
import org.candour.criteria.WhoItIsAbout;
import org.candour.engine.progress.Due;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.progress.StepStanding;
import org.candour.form.Field;
import org.candour.form.FieldKind;
import org.candour.journal.Entry;
import org.candour.pathway.Step;
import org.candour.printing.Passage;
import org.candour.printing.WrittenPaper;
import org.candour.time.Civil;
import org.candour.time.When;

/**
 * Builds the text of a letter from the writer's view of the case, with marked placeholders for
 * missing information.
 *
 * <p>Only the national Panel gets names and free-text reasons. Other recipients get the case
 * reference, because anyone might open the letter.
 */
record LetterText(CaseView view, Addressee to, LocalDate today) {
  private static final String MARKING = "OFFICIAL-SENSITIVE";
  private static final String WHO_TO_RING = "who to ring";

  WrittenPaper paper() {
    List<Passage> says = new ArrayList<>();
    says.add(new Passage.Words("To: " + to.name() + "\n" + gap("the address, or whom it is for")));
    says.add(
        new Passage.Words(
            "From: "
                + view.caller().framework().name()
                + "\n"
                + Civil.words(today)
                + "\nOur reference: "
                + view.reference()));
    switch (to.kind()) {
      case NATIONAL -> panel(says);
      case AGENCY -> agency(says);
      case REFERRER -> referrer(says);
    }
    to.kind().own(view.framework()).map(Passage.Words::new).ifPresent(says::add);
    says.add(new Passage.Heading("If you have a question"));
    says.add(
        new Passage.Words(
            Optional.ofNullable(view.framework().words().get(WHO_TO_RING))
                .orElseGet(() -> gap("who to ring, and the number"))));
    says.add(
        new Passage.Words(
            view.caller().name() + "\n" + String.join(", ", view.caller().capacities())));
    return new WrittenPaper(
        "Case " + view.reference() + ": " + review().type().name(), MARKING, says);
  }

  private ReviewStanding review() {
    return to.review();
  }

  /** Returns a conspicuous placeholder that can be found by searching for a bracket. */
  private static String gap(String what) {
    return "[TO FILL IN: " + what + "]";
  }

  private void panel(List<Passage> says) {
    says.add(
        new Passage.Words(
            "We write to tell you what has been decided in this case, and why. It was referred to"
                + " us on "
                + review().opened().words()
                + "."));
    says.add(new Passage.Heading("Who it is about"));
    String who = WhoItIsAbout.of(view.assessment().facts()).words();
    says.add(new Passage.Words(who.isEmpty() ? gap("the name and date of birth") : who));
    says.add(new Passage.Heading("What happened, and when"));
    List<String> days = days();
    says.add(
        days.isEmpty()
            ? new Passage.Words(gap("the day of the incident"))
            : new Passage.Points(days));
    says.add(new Passage.Words(gap("what happened, in a few sentences")));
    decided(says);
    says.add(new Passage.Heading("Who took part"));
    says.add(points(answered(), "the agencies that took part"));
    says.add(new Passage.Heading("Safety, and what has been learnt"));
    says.add(
        new Passage.Points(
            List.of(
                gap("whether the children involved are safe now"),
                gap("what has been learnt already, and who is told of it"),
                gap("what more could be learnt, or why there is nothing more"))));
  }

  /** Returns the case's key dates, excluding personal ones such as dates of birth. */
  private List<String> days() {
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

  private List<String> answered() {
    Set<String> agencies = new TreeSet<>();
    review().steps().forEach(step -> agencies.addAll(step.byAgency().keySet()));
    return agencies.stream().map(view.framework().register()::agencyName).sorted().toList();
  }

  private void agency(List<Passage> says) {
    says.add(
        new Passage.Words(
            "We write about case "
                + view.reference()
                + initials()
                + ". It was referred to us on "
                + review().opened().words()
                + "."));
    says.add(new Passage.Heading("What we ask of you"));
    List<String> asked =
        due(due -> due.owes().equals("agency:" + to.agency())).map(LetterText::byWhen).toList();
    says.add(
        asked.isEmpty()
            ? new Passage.Words("Nothing is asked of you at present.")
            : new Passage.Points(asked));
    decided(says);
  }

  private void referrer(List<Passage> says) {
    says.add(
        new Passage.Words(
            "Thank you for your referral, which we received on "
                + review().opened().words()
                + ". It is case "
                + view.reference()
                + initials()
                + "."));
    decided(says);
    says.add(new Passage.Heading("What happens next"));
    says.add(
        points(
            due(due -> due.dueBefore().isPresent()).limit(3).map(LetterText::byWhen).toList(),
            "what happens next"));
  }

  private String initials() {
    String initials = WhoItIsAbout.of(view.assessment().facts()).initials();
    return initials.isEmpty() ? "" : " (" + initials + ")";
  }

  private static Passage points(List<String> all, String missing) {
    return all.isEmpty() ? new Passage.Words(gap(missing)) : new Passage.Points(all);
  }

  private Stream<Due> due(java.util.function.Predicate<Due> which) {
    return review().steps().stream()
        .flatMap(step -> step.due().stream())
        .filter(due -> due.isOpen() && !due.target())
        .filter(which)
        .sorted(Due.SOONEST);
  }

  private static String byWhen(Due due) {
    return due.stepName()
        + due.dueBefore().map(before -> ", by " + Civil.words(Civil.lastDay(before))).orElse("");
  }

  /** Adds each decision with the reasons that the recipient may see. */
  private void decided(List<Passage> says) {
    says.add(new Passage.Heading("What was decided, and why"));
    List<StepStanding> decisions =
        review().steps().stream()
            .filter(step -> step.step() instanceof Step.Decision)
            .filter(step -> step.outcomeLabel().isPresent() && step.met().isPresent())
            .sorted(Comparator.comparing(step -> step.met().map(When::start).orElseThrow()))
            .toList();
    decisions.forEach(
        step ->
            says.add(
                new Passage.Answer(
                    step.step().name() + ": " + step.outcomeLabel().orElseThrow(),
                    "Decided on " + step.met().orElseThrow().words() + ".\n" + why(step))));
    if (decisions.isEmpty()) {
      says.add(new Passage.Words(gap("what was decided: the case has no decision yet")));
    }
  }

  private String why(StepStanding step) {
    List<String> reasons =
        view.history().stream()
            .filter(entry -> step.place().equals(Optional.of(entry.place())))
            .flatMap(this::reasons)
            .toList();
    return reasons.isEmpty() ? gap("why, naming nobody") : String.join("\n", reasons);
  }

  private Stream<String> reasons(Entry entry) {
    return view.words().fields(entry).stream()
        .filter(field -> to.kind() == LetterKind.NATIONAL || !field.personal())
        .map(field -> said(field, entry));
  }

  private static String said(Field field, Entry entry) {
    return field.label()
        + ": "
        + field.words(entry.what().answers().getOrDefault(field.id(), new Value.Nil()));
  }
}
