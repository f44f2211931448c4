import java.util.Set;
import java.util.TreeSet;
import org.openapitools.client.ApiClient;
import org.openapitools.client.ApiException;
import org.openapitools.client.api.CasesApi;
import org.openapitools.client.api.MeetingsApi;
import org.openapitools.client.api.PeopleApi;
import org.openapitools.client.api.PolicyApi;
import org.openapitools.client.api.RetentionApi;
import org.openapitools.client.model.CaseRow;
import org.openapitools.client.model.Cases;
import org.openapitools.client.model.MeetingRow;
import org.openapitools.client.model.PackLine;
import org.openapitools.client.model.Review;

/** Reads what the description of 2026-12-25 added: files, packs, actions, retention and drafts. */
public class ReadPapers extends Program {
  private static final String P = "mk-together";

  private final Set<String> limits = new TreeSet<>();
  private int files;
  private int packs;

  @Override
  void run(ApiClient client) throws ApiException {
    CasesApi cases = new CasesApi(client);
    int pages = 1;
    for (int page = 1; page <= pages; page++) {
      Cases list = cases.listCases(P, null, null, page);
      pages = list.getPages();
      for (CaseRow row : list.getCases()) {
        readCase(cases, row.getReference());
        new RetentionApi(client).getRetentionOfCase(P, row.getReference());
      }
    }
    MeetingsApi meetings = new MeetingsApi(client);
    for (MeetingRow meeting : meetings.listMeetings(P).getMeetings()) {
      String body = meeting.getBody();
      meetings.getMeeting(P, body, meeting.getMeeting());
      for (PackLine pack : meetings.listPacksOfMeeting(P, body, meeting.getMeeting()).getPacks()) {
        meetings.getPackOfMeeting(P, body, meeting.getMeeting(), pack.getNumber());
        packs++;
      }
    }
    meetings.listMinutes(P);
    cases.getReferralForms(P);
    new PeopleApi(client).listPeople(P, null);
    new PeopleApi(client).getPeopleJournal(P, null);
    new PeopleApi(client).listClosureDays(P);
    new PolicyApi(client).listDrafts(P);
    seen.put("actions", cases.listActions(P, null, null, null, null, null).getActions().size());
    seen.put("limits", limits);
    seen.put("files", files);
    seen.put("packs", packs);
  }

  private void readCase(CasesApi cases, String reference) throws ApiException {
    cases.getJournal(P, reference, null);
    cases.listOwnNotes(P, reference);
    cases.listReadings(P, reference, null);
    files += cases.listFilesOfCase(P, reference).getFiles().size();
    for (Review review : cases.getCase(P, reference, null, null).getReviews()) {
      review.getSteps().stream()
          .flatMap(step -> step.getDue().stream())
          .filter(due -> due.getReckoning() != null)
          .forEach(due -> limits.add(due.getReckoning().getLimit()));
      for (PackLine pack : cases.listPacksOfReview(P, reference, review.getReview()).getPacks()) {
        cases.getPackOfReview(P, reference, review.getReview(), pack.getNumber());
        packs++;
      }
    }
  }
}
