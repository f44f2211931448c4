package org.candour.web.meetings.business;

import java.util.List;
import org.candour.application.cases.files.FileView;
import org.candour.application.common.request.Caller;
import org.candour.application.meetings.business.BusinessPassages;
import org.candour.application.meetings.business.BusinessService;
import org.candour.application.meetings.business.BusinessView;
import org.candour.application.reviews.actions.ActionView;
import org.candour.domain.form.Option;
import org.candour.domain.framework.Constitution;
import org.candour.domain.journal.BusinessEvent.ItemOutcome;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Link;
import org.candour.web.common.ReasonView;
import org.candour.web.common.Urls;
import org.candour.web.meetings.business.MotionForm.MotionPage;

/**
 * View model of a meeting's open item, when it is ordinary business.
 *
 * @param about the case that it is about, with a link if the user can open it
 * @param outcomes the outcomes that the user may record now
 * @param groups the bodies that it can be referred to
 * @param owners the possible owners of an action; none if the user may not add one
 */
public record ItemPage(
    BusinessView business,
    BusinessView.Item item,
    String address,
    List<Link> about,
    List<Paper> papers,
    List<Motion> motions,
    List<Action> actions,
    List<Monitored> monitored,
    List<String> interests,
    List<ReasonView> obstacles,
    List<Option> outcomes,
    List<Option> groups,
    MotionPage motion,
    List<Option> owners) {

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

  public static ItemPage of(
      BusinessView view,
      BusinessView.Item item,
      List<FileView> papers,
      List<Monitored> monitored,
      List<BusinessService.ActionOwner> owners) {
    Caller caller = view.caller();
    String address = BusinessPages.itemUrl(view, item);
    return new ItemPage(
        view,
        item,
        address,
        item.about().stream().map(link -> caseLink(link, caller)).toList(),
        papers.stream()
            .filter(file -> file.state() != FileView.State.ERASED)
            .map(file -> paper(file, address))
            .toList(),
        item.motions().stream().map(motion -> motion(motion, view)).toList(),
        item.actions().stream().map(action -> action(action, caller)).toList(),
        monitored,
        item.item().interests().stream().map(view::name).sorted().toList(),
        ReasonView.of(item.sitting().obstacles()),
        view.availableOutcomes(item).stream()
            .map(outcome -> new Option(outcome.name(), label(outcome)))
            .toList(),
        otherGroups(view),
        new MotionForm(view, item).model(),
        owners.stream().map(ItemActionForm::option).toList());
  }

  private static Link caseLink(BusinessView.CaseLink link, Caller caller) {
    return Link.to(link.reference(), link.opens() ? CaseHeader.url(caller, link.reference()) : "");
  }

  private static Paper paper(FileView file, String itemUrl) {
    String href =
        file.state() == FileView.State.OPENS ? itemUrl + Urls.of("papers", file.id()) : "";
    return new Paper(file.sequence(), file.name(), file.size(), href);
  }

  private static Motion motion(BusinessView.Motion motion, BusinessView view) {
    return new Motion(
        motion, BusinessPassages.votes(motion.votes(), vote -> view.name(vote.person())));
  }

  private static Action action(BusinessView.Action action, Caller caller) {
    return new Action(
        action,
        LondonTime.format(action.by()),
        CaseHeader.url(caller, action.reference()) + "/actions");
  }

  private static String label(ItemOutcome outcome) {
    return switch (outcome) {
      case NOTED -> "Noted";
      case AGREED -> "Agreed";
      case DEFERRED -> "Deferred to the next meeting";
      case REMOVED -> "Removed from the agenda";
      case REFERRED -> "Referred to another group";
    };
  }

  private static List<Option> otherGroups(BusinessView view) {
    return view.caller().framework().bodies().values().stream()
        .map(Constitution::body)
        .filter(body -> !body.id().equals(view.meeting().body()))
        .map(body -> new Option(body.id(), body.name()))
        .toList();
  }
}
