package org.candour.web.cases.steps;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.candour.casework.cases.CaseView;
import org.candour.casework.command.Command;
import org.candour.casework.request.Caller;
import org.candour.criteria.Value;
import org.candour.engine.progress.Due;
import org.candour.engine.progress.Offer;
import org.candour.engine.progress.Offer.Act;
import org.candour.engine.progress.StepStanding;
import org.candour.form.Ask;
import org.candour.pathway.Owner;
import org.candour.rule.Reason;
import org.candour.web.cases.CaseHead;
import org.candour.web.form.ErrorSummary;
import org.candour.web.form.FieldError;
import org.candour.web.form.FormAnswers;
import org.candour.web.form.OptionView;
import org.candour.web.form.Question;
import org.candour.web.form.Submitted;
import org.candour.web.form.TermsFields;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.ReasonView;

/**
 * The form for an action on a step: its questions, the submitted answers and the resulting command.
 */
final class StepForm {
  private static final Set<Act> GIVE_A_REASON =
      Set.of(Act.EXTEND, Act.RAISE_DISAGREEMENT, Act.ESCALATE_DISAGREEMENT);

  private final CaseView view;
  private final Caller caller;
  private final Place place;
  private final Submitted said;
  private final Offer offer;
  private final StepStanding standing;

  /** Identifies an action on a step of a review. */
  record Place(String review, String step, String act) {
    boolean is(Act kind) {
      return kind.name().toLowerCase(Locale.ROOT).replace('_', '-').equals(act);
    }
  }

  private StepForm(
      CaseView view,
      Caller caller,
      Place place,
      Submitted said,
      Offer offer,
      StepStanding standing) {
    this.view = view;
    this.caller = caller;
    this.place = place;
    this.said = said;
    this.offer = offer;
    this.standing = standing;
  }

  /** Returns the form, or empty if the action is not offered. */
  static Optional<StepForm> of(CaseView view, Caller caller, Place place, Submitted said) {
    return view.assessment()
        .review(place.review())
        .flatMap(
            r ->
                r.step(place.step())
                    .flatMap(
                        s ->
                            r.offers().stream()
                                .filter(o -> o.step().equals(place.step()) && place.is(o.act()))
                                .reduce(StepForm::together)
                                .map(o -> new StepForm(view, caller, place, said, o, s))));
  }

  /** Merges two offers, so that a step's extendable limits become options of one form. */
  private static Offer together(Offer one, Offer other) {
    List<Offer.Choice> options = new ArrayList<>(one.options());
    options.addAll(other.options());
    return new Offer(one.act(), one.step(), one.label(), one.refused(), options, one.asks());
  }

  StepPage page(List<FieldError> wrong, NoticePanel notice) {
    boolean choosing = choosesFirst() && chosen().isEmpty();
    boolean asksReason = GIVE_A_REASON.contains(offer.act());
    return new StepPage(
        view.reference(),
        CaseHead.name(view),
        CaseHead.steps(CaseHead.address(caller, view.reference()), place.review())
            + Addresses.of(place.step(), place.act()),
        CaseHead.address(caller, view.reference()),
        offer.label(),
        standing.step().owner().name(),
        ReasonView.of(standing.step().rule()),
        ReasonView.of(offer.refused()),
        byMembers().says(),
        NotAnswered.of(view, place.review(), offer.act()),
        choosing,
        choosesFirst() ? chosen().map(Offer.Choice::label).orElse("") : "",
        said.text("option"),
        legend(),
        shown().stream().map(o -> OptionView.of(o, said.text("option"))).toList(),
        agencies(),
        choosing ? List.of() : asks().stream().map(a -> question(a, wrong)).toList(),
        day().shown(wrong),
        asksReason,
        said.text("reason"),
        FieldError.with("reason", wrong),
        TermsFields.of(said, asksWhy(wrong), view.tag(), wrong),
        ErrorSummary.of(wrong),
        notice);
  }

  private StepDay day() {
    return new StepDay(
        offer.act(), view.assessment().review(place.review()).orElseThrow(), standing, said);
  }

  private Question question(Ask ask, List<FieldError> wrong) {
    return Question.of(
        FormAnswers.ANSWER + ask.field().id(), ask.field(), ask.rule(), false, said, wrong);
  }

  private String legend() {
    return switch (offer.act()) {
      case DO -> "What is the answer?";
      case ENDORSE -> "What was answered?";
      case EXTEND -> "Which date?";
      default -> "What is decided?";
    };
  }

  /**
   * Returns the options to display. Escalation has none, because it always goes to the next level.
   */
  private List<Offer.Choice> shown() {
    return offer.act() == Act.ESCALATE_DISAGREEMENT ? List.of() : offer.options();
  }

  /** Whether the option is chosen on a separate page first, because the questions depend on it. */
  private boolean choosesFirst() {
    return !offer.options().isEmpty()
        && offer.asks().stream().anyMatch(a -> !a.onlyFor().isEmpty());
  }

  private Optional<Offer.Choice> chosen() {
    return offer.options().stream().filter(o -> said.is("option", o.id())).findFirst();
  }

  private List<Ask> asks() {
    String option = said.text("option");
    return offer.asks().stream()
        .filter(a -> !choosesFirst() || a.applies(option, view.assessment().facts()))
        .map(a -> a.in(view.assessment().facts()))
        .toList();
  }

  private boolean asksWhy(List<FieldError> wrong) {
    return wrong.stream().anyMatch(FieldError::yields)
        || offer.refused().stream().anyMatch(ReasonView::yieldsToAnybody)
        || offer.options().stream()
            .flatMap(o -> o.refused().stream())
            .anyMatch(ReasonView::yieldsToAnybody);
  }

  /**
   * Returns the agencies that still owe an answer, for choosing whose answer this is. Empty unless
   * the step is answered by agencies.
   */
  private List<Question.Pick> agencies() {
    if (offer.act() != Act.DO || !(standing.step().owner() instanceof Owner.ByAgency)) {
      return List.of();
    }
    return standing.due().stream()
        .filter(Due::isOpen)
        .map(d -> d.owes().replaceFirst("^agency:", ""))
        .distinct()
        .map(view.framework().agencies()::get)
        .filter(Objects::nonNull)
        .map(a -> new Question.Pick(a.id(), a.name(), picked(a.id())))
        .toList();
  }

  private boolean picked(String agency) {
    String sent = said.text("agency");
    return sent.isEmpty() ? caller.agencies().contains(agency) : sent.equals(agency);
  }

  /** Validates the input before the command goes to the engine. */
  List<FieldError> wrong() {
    List<FieldError> wrong = new ArrayList<>();
    if (!shown().isEmpty() && chosen().isEmpty()) {
      wrong.add(FieldError.input("option", "Choose one of the answers"));
    }
    if (!agencies().isEmpty() && said.text("agency").isEmpty()) {
      wrong.add(FieldError.input("agency", "Choose whose answer this is"));
    }
    wrong.addAll(FormAnswers.of(asks(), said).wrong());
    wrong.addAll(day().wrong());
    if (GIVE_A_REASON.contains(offer.act()) && said.text("reason").isEmpty()) {
      wrong.add(FieldError.input("reason", whyNeeded()));
    }
    wrong.addAll(TermsFields.overlong("reason", said));
    wrong.addAll(TermsFields.wrong(said));
    return wrong;
  }

  private String whyNeeded() {
    return switch (offer.act()) {
      case RAISE_DISAGREEMENT -> "Say what is not agreed";
      case ESCALATE_DISAGREEMENT -> "Say why it goes up";
      default -> "Say why more time is needed";
    };
  }

  /** Maps a refusal reason from the engine to the field it concerns. */
  FieldError wrong(Reason reason) {
    String field = reason.field().orElse("");
    boolean asked = offer.asks().stream().anyMatch(a -> a.field().id().equals(field));
    String control =
        OptionView.FIELDS.contains(field)
            ? "option"
            : asked ? FormAnswers.ANSWER + field : ownField(field);
    return FieldError.of(reason, control);
  }

  private String ownField(String field) {
    return switch (field) {
      case "until", "value", "on" -> day().field();
      case "reason" -> GIVE_A_REASON.contains(offer.act()) ? field : "";
      case "agency" -> agencies().isEmpty() ? "" : field;
      case "happened" -> said.is("basis", "report") ? field : "basis";
      case "why" -> field;
      default -> "";
    };
  }

  Command.OnCase command() {
    String review = place.review();
    String step = place.step();
    String option = said.text("option");
    Map<String, Value> answers = FormAnswers.of(asks(), said).values();
    if (byMembers().isFor() && !said.is("basis", "report")) {
      boolean moreTime = offer.act() == Act.EXTEND;
      return byMembers()
          .agree(
              option,
              moreTime ? Optional.of(day().day().day()) : Optional.empty(),
              moreTime ? Optional.of(said.text("reason")) : Optional.empty(),
              answers);
    }
    return switch (offer.act()) {
      case DO -> new Command.DoStep(review, step, text("agency"), text("option"), answers);
      case DECIDE -> new Command.Decide(review, step, option, answers);
      case ENDORSE -> new Command.Endorse(review, step, option, answers);
      case EXTEND ->
          new Command.Extend(review, step, option, day().day().day(), said.text("reason"));
      case PLAN_DAY -> new Command.PlanDay(review, step, day().day());
      case RAISE_DISAGREEMENT -> new Command.RaiseDisagreement(review, step, said.text("reason"));
      case ESCALATE_DISAGREEMENT ->
          new Command.EscalateDisagreement(review, step, rung(), said.text("reason"));
      case SETTLE_DISAGREEMENT -> new Command.SettleDisagreement(review, step, option, answers);
      case PLAN_MEETING -> throw new IllegalStateException("a meeting is set on its own page");
    };
  }

  private ByMembers byMembers() {
    return new ByMembers(view, place, offer.act(), standing);
  }

  private int rung() {
    return Integer.parseInt(offer.options().get(0).id());
  }

  private Optional<String> text(String name) {
    return Optional.of(said.text(name)).filter(t -> !t.isEmpty());
  }
}
