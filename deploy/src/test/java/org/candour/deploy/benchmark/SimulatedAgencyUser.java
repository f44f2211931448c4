package org.candour.deploy.benchmark;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.deploy.api.ServedOpenApiSchemas;
import org.candour.deploy.api.TestApiClient;
import org.candour.deploy.launch.DemoSignInClient;
import org.candour.document.write.xlsx.SpreadsheetColumn;
import org.candour.document.write.xlsx.SpreadsheetWriter;

/**
 * A simulated agency user who owes a return with a long chronology.
 *
 * @param answer the path of the return's page
 */
record SimulatedAgencyUser(PageClient pages, String answer) {
  private static final String CASES = "/partnerships/" + SmallHeapService.PARTNERSHIP + "/cases";
  static final String REFERRAL =
      "{'type': 'child-rapid-review', 'agency': 'mkcc', 'facts': {'subject': 'child', 'abuse':"
          + " 'known', 'seriously-harmed': true}, 'answers': {'reason': 'An injury.'}}";
  static final List<String> UNTIL_BEGUN =
      List.of(
          "{'do': 'do-step', 'review': 'review-1', 'step': 'threshold-agreement', 'answer':"
              + " 'strategy-meeting'}",
          "{'do': 'do-step', 'review': 'review-1', 'step': 'begin'}");
  private static final String NAME_POLICE =
      "{'do': 'name-agencies', 'review': 'review-1', 'agencies': ['tvp']}";

  /** Has the business unit start a review and request a return, and returns the police user. */
  static SimulatedAgencyUser asked(DemoSignInClient door) throws IOException, InterruptedException {
    TestApiClient unit =
        new TestApiClient(
            door.service().resolve("/api"),
            Optional.of(door.token(SmallHeapService.MANAGER)),
            new ServedOpenApiSchemas("components: {}"));
    String reference =
        unit.post(CASES, REFERRAL).expectStatus(201).body().path("reference").asText();
    UNTIL_BEGUN.forEach(
        entry -> unit.post(CASES + "/" + reference + "/entries", entry).expectStatus(200));
    unit.post(CASES + "/" + reference + "/entries", NAME_POLICE).expectStatus(200);
    PageClient pages =
        PageClient.of(
            door, new DemoSignInClient.Person(SmallHeapService.PARTNERSHIP, "tom-ferris"));
    String aCase = "/p/" + SmallHeapService.PARTNERSHIP + "/cases/" + reference;
    return new SimulatedAgencyUser(
        pages, aCase + "/reviews/review-1/steps/agency-information/return/tvp");
  }

  String aCase() {
    return answer.replaceFirst("/reviews/.*", "");
  }

  private static List<String[]> entries(int count) {
    List<String[]> rows = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      LocalDate day = LocalDate.of(2020, 1, 1).plusDays(i);
      rows.add(
          new String[] {
            day.getDayOfMonth() + "/" + day.getMonthValue() + "/" + day.getYear(),
            "Record " + i,
            "Visit " + i + ". " + "Seen at home with both parents. ".repeat(9)
          });
    }
    return rows;
  }

  static SampleUpload csv(int count) {
    StringBuilder csv = new StringBuilder("Date,Source,What happened\r\n");
    entries(count).forEach(row -> csv.append(String.join(",", row)).append("\r\n"));
    return SampleUpload.of(csv.toString().getBytes(StandardCharsets.UTF_8));
  }

  static SampleUpload workbook(int count) throws IOException {
    List<SpreadsheetColumn> columns =
        List.of(
            SpreadsheetColumn.text("Date", 12),
            SpreadsheetColumn.text("Source", 20),
            SpreadsheetColumn.text("What happened", 60));
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    SpreadsheetWriter.write(
        out,
        workbook ->
            workbook.sheet(
                "Ours",
                columns,
                sheet -> {
                  for (String[] row : entries(count)) {
                    sheet.row((Object[]) row);
                  }
                }));
    return SampleUpload.of(out.toByteArray());
  }

  /** Uploads the spreadsheet and returns the import preview page. */
  String upload(String name, SampleUpload sheet) throws IOException, InterruptedException {
    String page = pages.send(answer + "/chronology/sheet", "file", name, sheet, 200);
    assertTrue(page.contains("Check them before you save"), page);
    return page;
  }

  /** Confirms the import. */
  void confirmImport(String page) throws IOException, InterruptedException {
    Map<String, String> form = PageClient.hidden(page, "name=\"read\"");
    form.put("do", "take");
    pages.send(answer + "/chronology/sheet", form);
  }
}
