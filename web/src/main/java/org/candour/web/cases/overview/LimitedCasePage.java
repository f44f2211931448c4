package org.candour.web.cases.overview;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.cases.BusinessUnitContact;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.returns.ReturnView;
import org.candour.application.common.request.Caller;
import org.candour.application.reviews.contacts.ContactsView;
import org.candour.application.work.home.CaseTaskList;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.ProgressEvent.StepDone;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.journal.ReviewEvent.ReviewOpened;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.ActionStatus;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.documents.ReviewDocuments;
import org.candour.engine.family.Relatives;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;
import org.candour.web.cases.AgencyRequestCard;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.HistoryItem;
import org.candour.web.cases.ReturnUrls;
import org.candour.web.cases.family.PeopleConcerned;
import org.candour.web.common.ContactCard;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;
import org.candour.web.reviews.documents.DocumentUrls;

/**
 * The case page for a person who reads no review in full, such as an agency contact: what is asked
 * of them, who it is about, what they have sent, and the outcome once they have been notified.
 *
 * @param caption the agency that is asked, or else the case reference
 * @param purpose why they are being asked; empty if there is no request
 * @param tasks their tasks other than the requests
 * @param owedToFamily the names of the tasks that they owe as the family contact
 * @param reports the signed-off reports that their body receives
 * @param sent what they or their agency have sent, each linked to where it can be read
 * @param replied whether their agency has sent a return
 * @param actions their agency's actions, other than those that are their tasks
 * @param colleagues the URL for giving a colleague access; empty if they may not
 */
public record LimitedCasePage(
    CaseHeader head,
    String caption,
    String heading,
    String purpose,
    List<AgencyRequestCard> requests,
    PeopleConcerned about,
    List<OverviewTask> tasks,
    List<String> owedToFamily,
    List<Outcome> outcomes,
    List<Link> reports,
    List<Link> sent,
    boolean replied,
    List<Link> actions,
    String colleagues,
    List<ContactCard> contact,
    List<Link> more) {

  /** A decision that they have been notified of. */
  public record Outcome(String label, String decided) {}

  public static LimitedCasePage of(
      CaseTaskList own,
      List<ReturnView> returns,
      Optional<BusinessUnitContact> contact,
      Optional<ContactsView> family) {
    CaseView view = own.view();
    List<OverviewTask> tasks = OverviewTask.all(own);
    CaseHeader head = CaseHeader.of(view, "");
    List<AgencyRequestCard> requests = returns.stream().map(AgencyRequestCard::of).toList();
    List<String> agencies = requests.stream().map(AgencyRequestCard::agency).distinct().toList();
    return new LimitedCasePage(
        head,
        agencies.isEmpty() ? "Case " + view.reference() : Sentence.and(agencies),
        heading(view, requests),
        returns.stream().findFirst().map(LimitedCasePage::purpose).orElse(""),
        requests,
        PeopleConcerned.of(view),
        tasks.stream()
            .filter(
                task ->
                    requests.stream().noneMatch(request -> request.href().startsWith(task.href())))
            .toList(),
        family.map(ContactsView::owedByReader).orElse(List.of()),
        view.assessment().reviews().stream().flatMap(LimitedCasePage::outcomes).toList(),
        reports(view),
        sent(view, head.base()),
        view.assessment().matter().isEmpty()
            && AgencyReturn.in(view.assessment()).stream()
                .anyMatch(asked -> asked.status().isAnswered()),
        view.assessment().plan().actions().stream()
            .map(action -> link(action, head.base()))
            .filter(link -> tasks.stream().noneMatch(task -> task.href().equals(link.href())))
            .toList(),
        view.accessManagement().canManage() ? head.base() + "/access" : "",
        ContactCard.of(contact),
        more(view, head));
  }

  private static String heading(CaseView view, List<AgencyRequestCard> requests) {
    if (requests.isEmpty()) {
      return subjectName(view).orElse(view.title());
    }
    Relatives relatives = new Relatives(view.family());
    boolean unrelated =
        view.family().subjects().size() > 1
            && view.family().subjects().stream()
                .anyMatch(subject -> relatives.subjectsOf(subject).isEmpty());
    String family =
        view.family().nonSubjects().isEmpty()
            ? ""
            : " and their " + (unrelated ? "families" : "family");
    return "Tell us what you know about " + subjectName(view).orElse("this person") + family;
  }

  private static Optional<String> subjectName(CaseView view) {
    return Optional.of(CaseSubject.of(view.assessment().facts()).label())
        .filter(name -> !name.isEmpty());
  }

  private static String purpose(ReturnView request) {
    return request.inCase().caller().framework().name()
        + " is looking into this case to learn from what happened, not to apportion blame.";
  }

  private static Stream<Outcome> outcomes(ReviewStatus review) {
    return review.steps().stream()
        .filter(step -> step.step() instanceof Step.Decision && step.outcomeLabel().isPresent())
        .map(
            step ->
                new Outcome(
                    step.outcomeLabel().orElseThrow(),
                    step.inForce()
                        .met()
                        .map(met -> "Decided on " + LondonTime.format(met.day()))
                        .orElse("")));
  }

  private static List<Link> sent(CaseView view, String base) {
    return Journal.of(view.history())
        .active()
        .filter(known -> isOwn(known.entry(), view.caller()))
        .map(
            known ->
                Link.to(
                    view.formatter().title(known.entry())
                        + ", "
                        + LondonTime.format(known.happened().day()),
                    address(known, view, base)))
        .toList();
  }

  private static boolean isOwn(JournalEntry entry, Caller caller) {
    if (entry.event() instanceof QuestionEvent.QuestionReplied reply) {
      return caller.agencies().contains(reply.agency());
    }
    if (entry.event() instanceof ReviewOpened referral) {
      return caller.agencies().contains(referral.agency());
    }
    return entry.event() instanceof StepDone done
        && done.agency()
            .map(caller.agencies()::contains)
            .orElseGet(() -> entry.metadata().by().person().equals(caller.user().person()));
  }

  /** A return has a page of its own, where it can still be withdrawn. */
  private static String address(KnownEntry known, CaseView view, String base) {
    if (known.event() instanceof QuestionEvent.QuestionReplied reply) {
      return ReturnUrls.question(view, reply.question());
    }
    if (known.event() instanceof StepDone done
        && done.agency().isPresent()
        && hasReturnPage(done, view)) {
      return CaseHeader.stepsUrl(base, done.review())
          + Urls.of(done.step(), "return", done.agency().get());
    }
    return HistoryItem.url(base, known.sequence());
  }

  private static boolean hasReturnPage(StepDone done, CaseView view) {
    return view.assessment().reviews().stream()
        .filter(review -> review.review().equals(done.review()))
        .flatMap(review -> review.step(done.step()).stream())
        .anyMatch(
            step -> step.state() == StepStatus.State.MET || step.state() == StepStatus.State.OPEN);
  }

  static Link link(ActionStatus action, String base) {
    String number = action.action().substring(action.action().lastIndexOf('-') + 1);
    return Link.to(
        action.description().open().displayText()
            + " ("
            + action.state().displayText()
            + ", due "
            + LondonTime.format(action.by())
            + ")",
        base + Urls.of("actions", number));
  }

  private static List<Link> more(CaseView view, CaseHeader head) {
    List<Link> links = new ArrayList<>(head.navigation().more());
    links.removeIf(Link::active);
    links.add(Link.to("Refer a case", Urls.inPartnership(view.caller(), "refer")));
    return links;
  }

  private static List<Link> reports(CaseView view) {
    return view.assessment().reviews().stream()
        .flatMap(
            review -> receivedReports(view, review).map(report -> reportLink(view, review, report)))
        .distinct()
        .toList();
  }

  private static Stream<ReviewDocument> receivedReports(CaseView view, ReviewStatus review) {
    ReviewDocuments documents = ReviewDocuments.of(review, view.history());
    return review.steps().stream()
        .flatMap(step -> ReviewDocument.receivedAt(review.type(), step.step()).stream())
        .filter(report -> documents.latest(report.id(), Optional.empty()).isPresent());
  }

  private static Link reportLink(CaseView view, ReviewStatus review, ReviewDocument report) {
    return Link.to(report.name(), DocumentUrls.page(view, review.review(), report.id()));
  }
}
