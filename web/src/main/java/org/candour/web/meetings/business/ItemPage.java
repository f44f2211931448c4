package org.candour.web.meetings.business;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.candour.application.cases.files.FileView;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.business.BusinessPassages;
import org.candour.application.meetings.business.BusinessView;
import org.candour.application.reviews.actions.ActionView;
import org.candour.domain.body.Attendee;
import org.candour.domain.framework.Constitution;
import org.candour.domain.journal.BusinessEvent.ItemOutcome;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Link;
import org.candour.web.common.ReasonView;
import org.candour.web.common.Urls;
import org.candour.web.common.form.ErrorSummary;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question.Pick;

/**
 * View model of an item of ordinary business.
 *
 * @param about the case that it is about, with a link if the user can open it
 * @param outcomes the outcomes that the user may record now
 * @param groups the bodies that it can be referred to
 * @param mayDeclare those whose interest the user may record
 */
public record ItemPage(
    BusinessView business,
    BusinessView.Item item,
    String caption,
    String address,
    String meetingUrl,
    List<Link> about,
    List<Paper> papers,
    List<Motion> motions,
    List<Action> actions,
    List<Monitored> monitored,
    List<String> interests,
    List<ReasonView> obstacles,
    List<Pick> outcomes,
    List<Pick> groups,
    List<Pick> mayDeclare,
    FormData form,
    String key,
    ErrorSummary errors) {

  /** A paper. The link is empty if it cannot be opened. */
  public record Paper(long sequence, String name, String size, String href) {}

  /** The actions from reviews that a standing item takes, as far as the user may read them. */
  public record Monitored(String heading, List<ActionView> actions) {
    /** Formats an action's due date. */
    public String due(ActionView action) {
      return LondonTime.format(action.action().by());
    }

    /** Returns the URL of an action. */
    public String href(ActionView action) {
      return CaseHeader.url(action.caller(), action.reference())
          + Urls.of("actions", action.number());
    }
  }

  public record Motion(BusinessView.Motion motion, List<String> votes) {}

  public record Action(BusinessView.Action action, String due, String href) {}

  static ItemPage of(
      BusinessView view,
      BusinessView.Item item,
      List<FileView> papers,
      List<Monitored> monitored,
      FormData form,
      List<FieldError> errors) {
    Caller caller = view.caller();
    String address = AbstractBusinessController.itemUrl(view, item);
    return new ItemPage(
        view,
        item,
        AbstractBusinessController.caption(view),
        address,
        AbstractBusinessController.meetingUrl(view),
        item
            .about()
            .map(
                link ->
                    Link.to(
                        link.reference(),
                        link.opens() ? CaseHeader.url(caller, link.reference()) : ""))
            .stream()
            .toList(),
        papers.stream()
            .filter(paper -> paper.state() != FileView.State.ERASED)
            .map(
                paper ->
                    new Paper(
                        paper.sequence(),
                        paper.name(),
                        paper.size(),
                        paper.state() == FileView.State.OPENS
                            ? address + Urls.of("papers", paper.id())
                            : ""))
            .toList(),
        item.motions().stream()
            .map(
                motion ->
                    new Motion(
                        motion,
                        BusinessPassages.votes(motion.votes(), vote -> view.name(vote.person()))))
            .toList(),
        item.actions().stream()
            .map(
                action ->
                    new Action(
                        action,
                        LondonTime.format(action.by()),
                        CaseHeader.url(caller, action.reference()) + "/actions"))
            .toList(),
        monitored,
        item.item().interests().stream().map(view::name).sorted().toList(),
        ReasonView.of(item.sitting().obstacles()),
        outcomes(view, item, form),
        caller.framework().bodies().values().stream()
            .map(Constitution::body)
            .filter(body -> !body.id().equals(view.meeting().body()))
            .map(body -> new Pick(body.id(), body.name(), form.is("to", body.id())))
            .toList(),
        mayDeclare(view, item),
        form,
        UUID.randomUUID().toString(),
        ErrorSummary.of(errors));
  }

  private static List<Pick> outcomes(BusinessView view, BusinessView.Item item, FormData form) {
    Map<ItemOutcome, String> offered = new LinkedHashMap<>();
    if (view.records() && isUnderWay(view)) {
      offered.put(ItemOutcome.NOTED, "Noted");
    }
    if (view.records()) {
      offered.put(ItemOutcome.DEFERRED, "Deferred to the next meeting");
    }
    if (view.mayChange(item) && !item.item().isTaken()) {
      offered.put(ItemOutcome.REMOVED, "Removed from the agenda");
    }
    if (view.records() && isUnderWay(view) && view.caller().framework().bodies().size() > 1) {
      offered.put(ItemOutcome.REFERRED, "Referred to another group");
    }
    return offered.entrySet().stream()
        .filter(outcome -> item.outcome().isEmpty())
        .map(
            outcome ->
                new Pick(
                    outcome.getKey().name(),
                    outcome.getValue(),
                    form.is("outcome", outcome.getKey().name())))
        .toList();
  }

  private static List<Pick> mayDeclare(BusinessView view, BusinessView.Item item) {
    Stream<PersonId> present =
        item.sitting().sitting().present().stream()
            .map(Attendee::person)
            .filter(person -> view.records());
    Stream<PersonId> self =
        Stream.of(view.caller().user().person())
            .filter(person -> view.contributes() && !view.clerks());
    return Stream.concat(self, present)
        .distinct()
        .filter(person -> !item.item().interests().contains(person))
        .map(person -> new Pick(person.value(), view.name(person), false))
        .toList();
  }

  private static boolean isUnderWay(BusinessView view) {
    return view.hasBegun() && view.meeting().attended();
  }

  /** Returns whether the meeting has started and attendance has been recorded. */
  public boolean underWay() {
    return isUnderWay(business);
  }
}
