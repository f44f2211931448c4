package org.candour.web.work.worklist;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.candour.application.cases.returns.PendingReturnApproval;
import org.candour.application.common.referral.ReferralAccess;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.referral.ReferralAccessRepository;
import org.candour.application.meetings.minutes.MinutesView;
import org.candour.application.messaging.mail.EmailAvailability;
import org.candour.application.policy.DraftView;
import org.candour.application.policy.SetupTaskState;
import org.candour.application.policy.VersionService;
import org.candour.application.reviews.publication.MeetingPublisher;
import org.candour.application.work.home.Attention;
import org.candour.application.work.home.HomeView;
import org.candour.config.prose.PlainPolicy;
import org.candour.domain.framework.Framework;
import org.candour.domain.rule.Plural;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.LondonTime;
import org.candour.proof.ByteString;
import org.candour.web.assurance.learning.SharedLearningLine;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;
import org.candour.web.policy.ApprovalResponseFormatter;
import org.candour.web.policy.tasks.OpenQuestions;

/** Finds what needs a user's attention besides their tasks, as links. */
@ApplicationScoped
public class AttentionLinks {
  @Inject VersionService versionService;
  @Inject EmailAvailability email;

  /** Describing a whole policy is slow, so it is done once for each partnership's framework. */
  private final Map<PartnershipId, OpenSentences> openSentences = new ConcurrentHashMap<>();

  /** The hashes of the questions that a framework leaves open. */
  private record OpenSentences(Framework framework, List<ByteString> hashes) {}

  /** Returns everything for the home page: approvals first, then administration. */
  List<Link> all(Caller caller, HomeView.Pending pending, Attention attention) {
    return Stream.of(
            attention.lostPeriods().stream()
                .map(period -> RestoreTaskPage.link(caller, period))
                .toList(),
            publicReferrals(caller, attention.approvals().referrals()),
            referredTexts(caller, attention.referredTexts()),
            approvals(caller, pending, attention.approvals()),
            accessRequests(caller, pending),
            accounts(caller, attention.accounts()),
            attention.noAddress() ? ownAddress(caller) : List.<Link>of(),
            attention.learning().stream().map(SharedLearningLine::task).toList(),
            returnedDrafts(caller, attention.returnedDraft()),
            attention.inheritedChanges() ? versionsWithWithdrawnChanges(caller) : List.<Link>of(),
            ambiguousQuestions(caller, attention.ambiguousQuestions()),
            setupTasks(caller, attention.setup()),
            failedMail(caller, attention.failedMail()),
            failedWebhooks(caller, attention.failedWebhooks()))
        .flatMap(List::stream)
        .toList();
  }

  /** Returns the policy changes, minutes, meeting records and returns that await approval. */
  private static List<Link> approvals(
      Caller caller, HomeView.Pending pending, Attention.Approvals documents) {
    return Stream.of(
            policyVersion(caller, pending),
            minutes(caller, documents.minutes()),
            publicMeetings(caller, documents.meetings()),
            meetingRecords(caller, pending, true),
            returnApprovals(caller, documents.returns()))
        .flatMap(List::stream)
        .toList();
  }

  private static List<Link> policyVersion(Caller caller, HomeView.Pending pending) {
    return pending.policyVersion().stream()
        .map(
            version ->
                Link.to(
                    "Approve or return version " + version + " of the policy",
                    Urls.of("p", caller.user().partnership().value(), "policy", "proposals")
                        + "/"
                        + version))
        .toList();
  }

  /**
   * Links to the meeting records that count only once confirmed, or to those that already count,
   * one of each case at a time.
   */
  static List<Link> meetingRecords(Caller caller, HomeView.Pending pending, boolean waiting) {
    Set<String> listed = new HashSet<>();
    return pending.records().stream()
        .filter(record -> record.waits() == waiting)
        .filter(record -> waiting || listed.add(record.reference()))
        .map(
            record ->
                Link.to(
                    (record.waits() ? "Confirm" : "Check")
                        + " the record of the meeting on case "
                        + record.reference()
                        + ", recorded on "
                        + LondonTime.format(LondonTime.dayOf(record.recorded())),
                    CaseHeader.url(caller, record.reference())
                        + Urls.of("history", Long.toString(record.sequence()), "meeting")))
        .toList();
  }

  private static List<Link> accessRequests(Caller caller, HomeView.Pending pending) {
    return pending.accessRequests().stream()
        .map(
            request ->
                Link.to(
                    request.name() + " has asked for access to case " + request.reference(),
                    CaseHeader.url(caller, request.reference()) + "/access"))
        .toList();
  }

  /** A manager who was appointed by account id has no address until they enter one. */
  private List<Link> ownAddress(Caller caller) {
    return caller.canManageAccounts() && email.isEnabled(caller)
        ? List.of(
            Link.to(
                "Add your email address. We cannot email you without it",
                Urls.of("p", caller.user().partnership().value(), "people", "name")
                    + "?who="
                    + Urls.encode(caller.user().person().value())))
        : List.of();
  }

  /** Accounts that used an invitation link and have no access until they are confirmed. */
  private static List<Link> accounts(Caller caller, int waiting) {
    return waiting == 0
        ? List.of()
        : List.of(
            Link.to(
                "Confirm or decline "
                    + Plural.count(waiting, "account")
                    + " waiting to join the partnership",
                Urls.of("p", caller.user().partnership().value(), "people") + "#accounts"));
  }

  /** Links to minutes awaiting confirmation or returned for changes. */
  private static List<Link> minutes(Caller caller, List<MinutesView.Waiting> minutes) {
    return minutes.stream()
        .map(
            waiting ->
                Link.to(
                    (waiting.returned() ? "Change the returned minutes: " : "Confirm the minutes: ")
                        + waiting.bodyName()
                        + ", "
                        + waiting.startsAt().displayText(),
                    Urls.of("p", caller.user().partnership().value(), "meetings")
                        + Urls.of(waiting.body(), waiting.meeting(), "minutes")))
        .toList();
  }

  /** Links to agency returns in manager approval, shown to both the author and the manager. */
  private static List<Link> returnApprovals(Caller caller, List<PendingReturnApproval> returns) {
    return returns.stream()
        .map(
            pendingReturnApproval ->
                Link.to(
                    pendingReturnApproval.message(),
                    Urls.of("p", caller.user().partnership().value(), "cases")
                        + Urls.of(
                            pendingReturnApproval.at().reference(),
                            "reviews",
                            pendingReturnApproval.at().review())
                        + Urls.of(
                            "steps",
                            pendingReturnApproval.at().step(),
                            "return",
                            pendingReturnApproval.at().agency())))
        .toList();
  }

  /** Links to a returned policy draft, shown to its authors until it is resubmitted. */
  private static List<Link> returnedDrafts(Caller caller, Optional<DraftView> returned) {
    return returned.filter(draft -> draft.isBy(caller.user().person())).stream()
        .flatMap(
            draft ->
                ApprovalResponseFormatter.all(draft.returned(), draft.names()).stream().limit(1))
        .map(
            message ->
                Link.to(
                    "Your policy change was returned. " + message,
                    Urls.of("p", caller.user().partnership().value(), "policy", "draft")))
        .toList();
  }

  private static List<Link> ambiguousQuestions(Caller caller, int count) {
    return count == 0
        ? List.of()
        : List.of(
            Link.to(
                "Confirm the meaning of "
                    + count
                    + (count == 1 ? " question or outcome" : " questions or outcomes")
                    + " in your policy",
                Urls.of("p", caller.user().partnership().value(), "policy", "draft", "checks")));
  }

  /**
   * Links to policy versions, not yet in force, that still contain the changes of a withdrawn
   * version.
   */
  private List<Link> versionsWithWithdrawnChanges(Caller caller) {
    return versionService.toLookAt(caller.user()).stream()
        .map(
            inheritedChanges ->
                Link.to(
                    "Version "
                        + inheritedChanges.of()
                        + " of the policy was withdrawn. Version "
                        + inheritedChanges.version()
                        + " still includes its changes, from "
                        + LondonTime.format(inheritedChanges.from()),
                    Urls.of("p", caller.user().partnership().value(), "policy", "proposals")
                        + "/"
                        + inheritedChanges.version()))
        .toList();
  }

  /** Links to the only referral that is waiting, or else to the list. */
  private static List<Link> publicReferrals(Caller caller, ReferralAccess.Tasks tasks) {
    String home = Urls.of("p", caller.user().partnership().value());
    List<Link> links = new ArrayList<>();
    if (!tasks.toDecide().isEmpty()) {
      links.add(toDecide(home + "/referrals", tasks.toDecide()));
    }
    for (String reference : tasks.toRead()) {
      links.add(
          Link.to(
              "Read referral " + reference + ", which no one in the business unit can open",
              home + Urls.of("referrals", reference)));
    }
    if (tasks.needsColleague()) {
      links.add(
          Link.to(
              "Add a person to the business unit, to decide a referral that no one can open",
              home + "/people"));
    }
    return links;
  }

  private static Link toDecide(String inbox, List<ReferralAccessRepository.Waiting> waiting) {
    int most = ReferralAccess.Tasks.COUNTED;
    String count = waiting.size() > most ? "more than " + most : String.valueOf(waiting.size());
    String received =
        "received on " + LondonTime.format(LondonTime.dayOf(waiting.get(0).received()));
    return waiting.size() == 1
        ? Link.to(
            "Accept or decline a referral " + received, inbox + Urls.of(waiting.get(0).reference()))
        : Link.to("Accept or decline " + count + " referrals, the first " + received, inbox);
  }

  private static List<Link> referredTexts(Caller caller, int waiting) {
    return waiting == 0
        ? List.of()
        : List.of(
            Link.to(
                "Check " + Plural.count(waiting, "shared text") + " that may identify a person",
                Urls.of("p", caller.user().partnership().value(), "text-to-check")));
  }

  private static List<Link> publicMeetings(Caller caller, List<MeetingPublisher.Waiting> meetings) {
    return meetings.stream()
        .map(
            waiting ->
                Link.to(
                    "Confirm and publish: " + waiting.title(),
                    Urls.of(
                        "p",
                        caller.user().partnership().value(),
                        "meetings",
                        waiting.body(),
                        waiting.meeting(),
                        "public")))
        .toList();
  }

  private static List<Link> failedMail(Caller caller, int failed) {
    return failed == 0
        ? List.of()
        : List.of(
            Link.to(
                Plural.count(failed, "email") + " could not be sent",
                Urls.of("p", caller.user().partnership().value(), "mail") + "#not-sent"));
  }

  private static List<Link> failedWebhooks(Caller caller, int failed) {
    return failed == 0
        ? List.of()
        : List.of(
            Link.to(
                Plural.count(failed, "update") + " could not be sent to an integration",
                Urls.of("p", caller.user().partnership().value(), "callbacks") + "#not-told"));
  }

  @SuppressWarnings("ReferenceEquality") // a framework is parsed once, and is large to compare
  private List<ByteString> openSentences(Caller caller) {
    OpenSentences known = openSentences.get(caller.user().partnership());
    if (known == null || known.framework() != caller.framework()) {
      known =
          new OpenSentences(
              caller.framework(),
              OpenQuestions.of(PlainPolicy.of(caller.framework()), Set.of()).assumptions());
      openSentences.put(caller.user().partnership(), known);
    }
    return known.hashes();
  }

  /**
   * Links to a template's unconfirmed assumptions. Local choices are optional, so they are left
   * out.
   */
  private List<Link> setupTasks(Caller caller, Optional<SetupTaskState> setup) {
    long open =
        setup.map(SetupTaskState::acceptedUnchanged).stream()
            .flatMap(
                dismissed ->
                    openSentences(caller).stream().filter(hash -> !dismissed.contains(hash)))
            .count();
    return open == 0
        ? List.of()
        : List.of(
            Link.to(
                "Finish setting up your policy: "
                    + Plural.count(open, "assumption")
                    + " to confirm",
                Urls.of("p", caller.user().partnership().value(), "policy", "tasks")));
  }
}
