import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.openapitools.client.ApiClient;
import org.openapitools.client.ApiException;
import org.openapitools.client.api.CasesApi;
import org.openapitools.client.api.MeetingsApi;
import org.openapitools.client.api.PeopleApi;
import org.openapitools.client.model.*;

/**
 * Takes a case from its referral to the decision of a meeting, corrects it, and says who may open
 * it.
 */
public class TakeToADecision extends Program {
  private static final String P = "dudley";
  private static final String BODY = "rapid-review-meeting";

  @Override
  void run(ApiClient client) throws ApiException {
    CasesApi cases = new CasesApi(client);
    String reference = referred(cases, now(cases).minus(Duration.ofDays(14)).toString());
    decided(new MeetingsApi(client), cases, reference);
    seen.put("corrected", corrected(cases, reference));
    seen.put(
        "kinds",
        cases.getJournal(P, reference).getEntries().stream()
            .map(e -> e.getKind().getValue())
            .toList());
    seen.put("open", shared(cases, reference));
    seen.put("named", named(new PeopleApi(client)));
  }

  /** A demo has its own clock, so the time comes from the service. */
  private static Instant now(CasesApi cases) throws ApiException {
    String any = cases.listCases(P, null, null).getCases().get(0).getReference();
    return cases.getCase(P, any, null).getKnownAt().toInstant();
  }

  private static String referred(CasesApi cases, String then) throws ApiException {
    Referral referral =
        new Referral()
            .type("child-rapid-review")
            .agency("icb")
            .putFactsItem("abuse", "known")
            .answers(
                Map.of("why-refer", "A test.", "safeguarding-lead", "A test.", "lead-agrees", true))
            .basis(Basis.REPORT)
            .happened(then);
    String reference = cases.refer(P, referral, null).getReference();
    DoStep sent =
        new DoStep()
            ._do(DoStep.DoEnum.DO_STEP)
            .review("review-1")
            .step("scoping-sent")
            .putAnswersItem("records-clause", true)
            .basis(Basis.REPORT)
            .happened(then);
    cases.recordOnCase(P, reference, new CaseEntry(sent), null, null);
    return reference;
  }

  private static void decided(MeetingsApi meetings, CasesApi cases, String reference)
      throws ApiException {
    MeetingCall call = new MeetingCall().startsAt(now(cases).toString()).mode(Mode.REMOTE);
    String meeting = meetings.callMeeting(P, BODY, call, "a-call-of-the-client").getMeeting();
    ListItem item =
        new ListItem()
            ._do(ListItem.DoEnum.LIST_ITEM)
            .reference(reference)
            .review("review-1")
            .step("rapid-review");
    meetings.recordOnMeeting(P, BODY, meeting, new MeetingEntry(item), null, null);
    Arrive arrive =
        new Arrive()
            ._do(Arrive.DoEnum.ARRIVE)
            .person("marie-lennox")
            .as(AttendanceClass.MEMBER)
            .mode(Mode.REMOTE)
            .seat("local-authority");
    Meeting now = meetings.recordOnMeeting(P, BODY, meeting, new MeetingEntry(arrive), null, null);
    DecideItem decide =
        new DecideItem()
            ._do(DecideItem.DoEnum.DECIDE_ITEM)
            .item(now.getItems().get(0).getItem())
            .option("none")
            .answers(answers())
            .basis(Basis.REPORT)
            .happened(now(cases).toString());
    meetings.recordOnMeeting(
        P, BODY, meeting, new MeetingEntry(decide), null, quoted(now.getTag()));
  }

  private static Map<String, Object> answers() {
    return Map.of(
        "facts-reviewed", "A test.",
        "immediate-danger", false,
        "immediate-action", "A test.",
        "improvement-potential", "A test.",
        "alternative-considered", "A test.",
        "template-agreed", true);
  }

  private static Object corrected(CasesApi cases, String reference) throws ApiException {
    Correct correct =
        new Correct()._do(Correct.DoEnum.CORRECT).place(2L).field("abuse").value("suspected");
    String tag = quoted(cases.getCase(P, reference, null).getTag());
    return cases
        .recordOnCase(P, reference, new CaseEntry(correct), null, tag)
        .getFacts()
        .get(0)
        .getValue();
  }

  private static boolean shared(CasesApi cases, String reference) throws ApiException {
    cases.askAccess(P, new AccessRequest().reference(reference).reason("A test."), null);
    DeclareConflict conflict =
        new DeclareConflict()._do(DeclareConflict.DoEnum.DECLARE_CONFLICT).person("edwin-marsh");
    boolean open = cases.recordAccess(P, reference, new AccessEntry(conflict), null).getOpen();
    return open && cases.getAccess(P, reference).getExcluded().size() == 1;
  }

  private static boolean named(PeopleApi people) throws ApiException {
    NamePerson name =
        new NamePerson()._do(NamePerson.DoEnum.NAME_PERSON).person("a-client").name("A Client");
    return people.recordOnPeople(P, new PeopleEntry(name), null, null).getPeople().stream()
        .anyMatch(person -> person.getPerson().equals("a-client"));
  }

  private static String quoted(String tag) {
    return '"' + tag + '"';
  }
}
