package org.candour.engine.assessment;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.body.Register;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Option;
import org.candour.domain.journal.ActionPlanEvent.ActionAgreed;
import org.candour.domain.journal.ActionPlanEvent.ActionChanged;
import org.candour.domain.journal.ActionPlanEvent.ActionReported;
import org.candour.domain.pathway.PlanRules;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.EventTime;

/**
 * The current status of an action.
 *
 * @param sequence the sequence number of the entry that agreed it
 * @param agency its owner; empty for an imported action whose owner is not one agency
 * @param movedBecause the reason given when its due date was last changed
 * @param sharedBy the owners as an imported plan gave them, until one agency takes the action
 * @param description the description of the action
 * @param agreed when it was agreed
 * @param updates the progress reports and responses since then, in order
 * @param type the type chosen for it; empty for the default
 * @param acceptedAt the sequence number of its present owner's acceptance or first report
 */
public record ActionStatus(
    String action,
    long sequence,
    String review,
    Optional<String> step,
    Optional<String> recommendation,
    String agency,
    Optional<PersonId> person,
    DueDates dates,
    Optional<Value> movedBecause,
    Optional<Value> sharedBy,
    Value description,
    EventTime agreed,
    State state,
    List<Update> updates,
    ActionImpact impact,
    Optional<String> type,
    Optional<Long> acceptedAt,
    Optional<TimeRequest> timeRequest) {

  public static final String NO_SINGLE_OWNER = "No single owner";

  public ActionStatus {
    updates = List.copyOf(updates);
  }

  /** The progress of an action. */
  public enum State {
    /** No progress has been reported yet. */
    AGREED("Not started"),
    UNDER_WAY("In progress"),
    /** Awaiting review by the business unit. */
    DONE("Awaiting sign-off"),
    CANNOT("Cannot be completed"),
    ACCEPTED("Completed"),
    GIVEN_UP("Closed, not completed");

    private final String displayText;

    State(String text) {
      this.displayText = text;
    }

    /** Returns the display label. */
    public String displayText() {
      return displayText;
    }

    /** Returns whether the owner still has work to do. */
    public boolean isOpen() {
      return this == AGREED || this == UNDER_WAY;
    }

    /** Returns whether it counts as still to be done. Its owner alone cannot end it. */
    public boolean isOutstanding() {
      return isOpen() || waits();
    }

    /** Returns whether the business unit has to review the report. */
    public boolean waits() {
      return this == DONE || this == CANNOT;
    }
  }

  /**
   * A progress report, or a response to one.
   *
   * @param resultingState the resulting state of the action
   */
  public record Update(
      long sequence, EventTime when, PersonId by, State resultingState, Optional<Value> text) {}

  static ActionStatus of(long sequence, EventTime agreed, ActionAgreed actionAgreed) {
    return new ActionStatus(
        actionAgreed.action(),
        sequence,
        actionAgreed.review(),
        actionAgreed.step(),
        actionAgreed.recommendation(),
        actionAgreed.agency(),
        actionAgreed.person(),
        DueDates.of(actionAgreed.dueOn()),
        Optional.empty(),
        Optional.ofNullable(actionAgreed.answers().get(ActionAgreed.OWNERS)),
        actionAgreed.answers().getOrDefault(ActionAgreed.TEXT, new Value.NotKnown()),
        agreed,
        State.AGREED,
        List.of(),
        ActionImpact.of(actionAgreed),
        Optional.ofNullable(actionAgreed.answers().get(ActionAgreed.TYPE))
            .map(Value::open)
            .filter(Value.Choice.class::isInstance)
            .map(chosen -> ((Value.Choice) chosen).option()),
        Optional.empty(),
        Optional.empty());
  }

  /** Returns a copy that is unlinked from its recommendation unless that is one of these. */
  ActionStatus unlinkedUnlessIn(Set<String> recommendationIds) {
    return recommendation.filter(id -> !recommendationIds.contains(id)).isEmpty()
        ? this
        : with(Optional.empty(), state, updates, impact, acceptedAt);
  }

  /** An action that started early follows its proposed recommendation once that is adopted. */
  ActionStatus relinked(String proposal, String adoptedAs) {
    return recommendation.equals(Optional.of(proposal))
        ? with(Optional.of(adoptedAs), state, updates, impact, acceptedAt)
        : this;
  }

  /**
   * Whether a change only agrees to the owner's request for more time, whose reason then serves.
   */
  public boolean isGivenMoreTimeBy(ActionChanged change) {
    return pendingTimeRequest().isPresent()
        && change.agency().equals(agency)
        && change.dueOn().isAfter(by());
  }

  ActionStatus changed(ActionChanged actionChanged, LocalDate on) {
    return new ActionStatus(
        action,
        sequence,
        review,
        step,
        recommendation,
        actionChanged.agency(),
        actionChanged.person(),
        dates.movedTo(actionChanged.dueOn(), on),
        actionChanged.dueOn().equals(by())
            ? movedBecause
            : Optional.ofNullable(actionChanged.answers().get(ActionChanged.REASON))
                .or(() -> pendingTimeRequest().map(TimeRequest::reason)),
        sharedBy.filter(owners -> actionChanged.agency().isEmpty()),
        description,
        agreed,
        state,
        updates,
        impact,
        type,
        acceptedAt.filter(earlier -> agency.equals(actionChanged.agency())),
        timeRequest);
  }

  ActionStatus withUpdate(Update update, boolean fromOwner) {
    List<Update> more = new java.util.ArrayList<>(updates);
    more.add(update);
    return with(
        recommendation,
        update.resultingState(),
        more,
        impact,
        fromOwner ? acceptedAt.or(() -> Optional.of(update.sequence())) : acceptedAt);
  }

  ActionStatus withImpact(ActionImpact changed) {
    return with(recommendation, state, updates, changed, acceptedAt);
  }

  ActionStatus withTimeRequest(Optional<TimeRequest> request) {
    return new ActionStatus(
        action,
        sequence,
        review,
        step,
        recommendation,
        agency,
        person,
        dates,
        movedBecause,
        sharedBy,
        description,
        agreed,
        state,
        updates,
        impact,
        type,
        acceptedAt,
        request);
  }

  /** Returns the owner's request for more time, while it waits for the business unit. */
  public Optional<TimeRequest> pendingTimeRequest() {
    return timeRequest.filter(
        request -> state.isOpen() && request.state() == TimeRequest.State.PENDING);
  }

  /** Returns the latest check since the action was signed off as completed. */
  public Optional<ActionImpact.Check> latestCheck() {
    return impact.checks().stream()
        .filter(
            check ->
                state == State.ACCEPTED
                    && updates.stream().allMatch(update -> update.sequence() < check.sequence()))
        .reduce((earlier, later) -> later);
  }

  /** Completing an action that has a measure books a check. So does the business unit. */
  public boolean awaitsCheck() {
    return state == State.ACCEPTED
        && (impact.booking().isPresent()
            || (impact.measure().isPresent() && latestCheck().isEmpty()));
  }

  /**
   * Returns the date of the awaited check: the one booked, or else the one that the policy sets.
   */
  public Optional<LocalDate> checkDue(ReviewType type) {
    Optional<Integer> months =
        type.steps().stream().flatMap(each -> each.items().checkAfterMonths().stream()).findFirst();
    return impact
        .booking()
        .map(ActionImpact.Booking::on)
        .or(
            () ->
                months.flatMap(count -> outcome().map(done -> done.when().day().plusMonths(count))))
        .filter(day -> awaitsCheck());
  }

  /** Returns the name of its agency, or else the owners that its imported plan gave. */
  public String ownerIn(Register register) {
    return sharedBy.map(Value::displayText).orElseGet(() -> register.agencyName(agency));
  }

  /** Returns the date that is now planned. */
  public LocalDate by() {
    return dates.current();
  }

  public boolean isOverdue(LocalDate today) {
    return state.isOutstanding() && dates.isOverdue(today);
  }

  /** Returns the final report, unless the action has since been reopened. */
  public Optional<Update> outcome() {
    return state.isOpen()
        ? Optional.empty()
        : updates.stream()
            .filter(update -> update.resultingState().waits())
            .reduce((first, second) -> second);
  }

  /** Returns the latest update that has text. */
  public Optional<Update> progress() {
    return updates.stream()
        .filter(update -> update.text().isPresent())
        .reduce((first, second) -> second);
  }

  State stateAfter(ActionReported.Progress progress) {
    return switch (progress) {
      case COMMITTED -> state;
      case UNDER_WAY -> State.UNDER_WAY;
      case DONE -> State.DONE;
      case CANNOT -> State.CANNOT;
    };
  }

  /** Returns its type among those of its review, if the review has types. */
  public Optional<Option> typeIn(ReviewType review) {
    return PlanRules.actionTypesOf(review).stream()
        .filter(each -> type.map(each.id()::equals).orElse(true))
        .findFirst();
  }

  private ActionStatus with(
      Optional<String> recommendation,
      State state,
      List<Update> updates,
      ActionImpact impact,
      Optional<Long> acceptedAt) {
    return new ActionStatus(
        action,
        sequence,
        review,
        step,
        recommendation,
        agency,
        person,
        dates,
        movedBecause,
        sharedBy,
        description,
        agreed,
        state,
        updates,
        impact,
        type,
        acceptedAt,
        timeRequest);
  }
}
