import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.openapitools.client.ApiClient;
import org.openapitools.client.ApiException;
import org.openapitools.client.api.CasesApi;
import org.openapitools.client.api.MeetingsApi;
import org.openapitools.client.api.PartnershipsApi;
import org.openapitools.client.api.PeopleApi;
import org.openapitools.client.api.RecordApi;
import org.openapitools.client.api.ScrutinyApi;
import org.openapitools.client.model.BodyRow;
import org.openapitools.client.model.CaseFile;
import org.openapitools.client.model.CasePaper;
import org.openapitools.client.model.CaseRow;
import org.openapitools.client.model.Cases;
import org.openapitools.client.model.Entry;
import org.openapitools.client.model.FrameworkVersion;
import org.openapitools.client.model.MeetingRow;
import org.openapitools.client.model.Partnership;
import org.openapitools.client.model.SampleRow;
import org.openapitools.client.model.SampleToDraw;

/**
 * Reads all that there is for whoever scrutinises a partnership, and draws a sample of its cases.
 */
public class ReadAll extends Program {
  private static final LocalDate FIRST = LocalDate.of(2020, 1, 1);
  private static final LocalDate LAST = LocalDate.of(2099, 12, 31);

  private final Set<String> kinds = new TreeSet<>();
  private final Set<String> limits = new TreeSet<>();
  private int cases;
  private int meetings;

  @Override
  void run(ApiClient client) throws ApiException {
    List<Partnership> all = new PartnershipsApi(client).listPartnerships().getPartnerships();
    for (Partnership one : all) {
      policy(new PartnershipsApi(client), one.getPartnership());
      cases(new CasesApi(client), one.getPartnership());
      meetings(new MeetingsApi(client), one.getPartnership());
      people(new PeopleApi(client), one.getPartnership());
      scrutiny(new ScrutinyApi(client), one.getPartnership());
      new RecordApi(client).listHeads(one.getPartnership(), null);
    }
    new RecordApi(client).listKeys();
    seen.put("kinds", kinds);
    seen.put("limits", limits);
    seen.put("cases", cases);
    seen.put("meetings", meetings);
  }

  private void policy(PartnershipsApi api, String p) throws ApiException {
    api.getDesk(p);
    for (FrameworkVersion version : api.listFrameworks(p).getVersions()) {
      api.getFramework(p, version.getVersion().toString());
      api.getPolicy(p, version.getVersion().toString());
    }
  }

  private void cases(CasesApi api, String p) throws ApiException {
    api.getWork(p, null, null);
    int pages = 1;
    for (int page = 1; page <= pages; page++) {
      Cases some = api.listCases(p, null, page);
      pages = some.getPages();
      for (CaseRow row : some.getCases()) {
        one(api, p, row.getReference());
      }
    }
  }

  private void one(CasesApi api, String p, String reference) throws ApiException {
    cases++;
    CaseFile file = api.getCase(p, reference, null);
    file.getReviews().stream()
        .flatMap(review -> review.getSteps().stream())
        .flatMap(step -> step.getDue().stream())
        .filter(due -> due.getReckoning() != null)
        .forEach(due -> limits.add(due.getReckoning().getLimit()));
    for (CasePaper paper : file.getPapers()) {
      api.getPaper(p, reference, paper.getReview(), paper.getPaper());
    }
    read(api.getJournal(p, reference).getEntries());
    api.listReadings(p, reference, null);
  }

  private void meetings(MeetingsApi api, String p) throws ApiException {
    for (BodyRow body : api.listBodies(p).getBodies()) {
      api.getBody(p, body.getBody());
    }
    api.listDuties(p);
    for (MeetingRow meeting : api.listMeetings(p).getMeetings()) {
      meetings++;
      read(api.getMeeting(p, meeting.getBody(), meeting.getMeeting()).getHistory());
    }
  }

  private void people(PeopleApi api, String p) throws ApiException {
    api.listPeople(p, null);
    read(api.getPeopleJournal(p).getEntries());
    api.listReadingsOfPartnership(p, null);
  }

  private void scrutiny(ScrutinyApi api, String p) throws ApiException {
    api.compare(null, null);
    api.listReviews(p, null, null);
    api.drawSample(p, new SampleToDraw().from(FIRST).to(LAST).size(3).seed("a-client"), null);
    for (SampleRow sample : api.listSamples(p).getSamples()) {
      api.getSample(p, sample.getPlace());
    }
  }

  private void read(List<Entry> entries) {
    entries.forEach(entry -> kinds.add(entry.getKind().getValue()));
  }
}
