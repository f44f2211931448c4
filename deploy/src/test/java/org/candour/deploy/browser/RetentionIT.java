package org.candour.deploy.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.util.List;
import org.candour.application.common.journal.Redactor;
import org.candour.deploy.api.TestApiClient;
import org.candour.deploy.launch.DemoSignInClient;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * No bundled policy sets a retention period, so the test sets one in a draft and uses a sandbox.
 */
@DisplayName("On the pages a case that is past its retention period")
@Tag("long")
class RetentionIT extends BrowserTest {
  private static final String MK = "/partnerships/mk-together";

  /**
   * Creates a sandbox whose policy retains cases without a review for a month, and returns its id.
   */
  private String sandbox(Page page, BrowserUser v) {
    v.beginsDraft();
    v.open("/policy/draft/part?at=retention.cases%20without%20a%20review");
    v.answer("kept-for", "1 month");
    v.answer("rule-says", "A case that was opened by mistake is kept for a month.");
    v.answer("rule-document", "Framework");
    v.answer("rule-level", "refuse");
    screenshot(page, "retention-policy-form");
    v.press("Save");
    v.assertShows("Your change has been saved");
    v.open("/sandbox");
    v.press("Try your draft in a new practice area");
    v.assertShows("Choose who to act as");
    return page.url().replaceAll(".*/p/([^/]+)/.*", "$1");
  }

  @Test
  void is_listed_retained_by_a_hold_and_erased_after_a_preview() {
    Page page = page();
    BrowserUser real = signedIn(page, "dudley", "Angela Dunn");
    real.open("/retention");
    real.assertShows("not set in the policy");

    BrowserUser v = new BrowserUser(page, sandbox(page, real));
    String aCase = v.refersChild("Child Hornbeam", 3);
    page.navigate(aCase + "/set-aside");
    v.answer("reason", "Sent twice.");
    v.press("Continue");
    v.press("Close the case");
    page.navigate(aCase + "/retention");
    v.assertShows("It must be kept until");
    v.answer("reason", "The coroner has asked for it.");
    v.press("Place a legal hold");
    v.assertShows("The coroner has asked for it.");
    for (int week = 0; week < 5; week++) {
      v.open("/sandbox");
      v.press("1 week");
    }

    v.open("/cases");
    page.locator("a:has-text('Retention and legal holds')").click();
    v.assertShows("Legal hold since");
    page.locator("main dt a").click();
    v.assertShows("so it cannot be erased");
    assertAccessible(page, "retention-held");
    v.answer("reason", "The inquest is over.");
    v.press("Lift the legal hold");
    v.open("/retention");
    v.assertShows("1 month after the case ended on");
    assertAccessible(page, "retention-list");

    page.locator("main dt a").click();
    screenshot(page, "retention-record");
    v.press("Continue to erase");
    v.press("Erase the record");
    v.assertShows("Confirm that you understand this cannot be undone");
    assertAccessible(page, "retention-check");
    page.locator("#sure").check(new Locator.CheckOptions().setForce(true));
    v.press("Erase the record");
    v.assertShows("No records are due for disposal");
    page.navigate(aCase);
    v.assertShows("The personal data in this case was erased on");
    assertFalse(page.content().contains("Reopen this case"));
    page.navigate(aCase + "/history");
    v.assertAnEntryShows("Erased at the end of the retention period");
    screenshot(page, "retention-history");
    assertFalse(page.content().contains("Hornbeam"));

    real.open("/sandbox");
    real.press("Close the practice area");
    real.press("Yes, erase it");
    real.open("/policy/draft");
    real.press("Set it aside");
  }

  /** Refers a case and asks the hospital for a return. Returns the reference. */
  private static String askHospital(TestApiClient unit) {
    String referral =
        """
   {'type': 'child-rapid-review', 'agency': 'mkcc', 'answers': {'reason': 'Injured at home.'},
    'facts': {'subject': 'child', 'subject-name': 'Child Rowan', 'born': '2020-01-01',
     'incident-on': 'DAY', 'died': false, 'seriously-harmed': true, 'abuse': 'known',
     'threshold-disputed': false, 'other-threshold-disputed': false}}"""
            .replace("DAY", BrowserUser.weekdaysAgo(2).toString());
    String reference =
        unit.post(MK + "/cases", referral).expectStatus(201).body().path("reference").asText();
    for (String entry :
        List.of(
            "'do': 'do-step', 'step': 'threshold-agreement', 'answer': 'strategy-meeting'",
            "'do': 'do-step', 'step': 'begin'",
            "'do': 'ask-agencies', 'step': 'agency-information', 'agencies': ['mkuh'], 'contacts': [{'agency': 'mkuh', 'person': 'priya-nair'}]")) {
      unit.post(MK + "/cases/" + reference + "/entries", "{'review': 'review-1', " + entry + "}")
          .expectStatus(200);
    }
    return reference;
  }

  @Test
  void loses_the_file_of_an_unsent_return_unseen_and_says_what_else_will_go()
      throws IOException, InterruptedException {
    TestApiClient unit = DemoSignInClient.api(baseUrl(), "grace-adeyemi");
    TestApiClient hospital = DemoSignInClient.api(baseUrl(), "priya-nair");
    String reference = askHospital(unit);
    String caseUrl = MK + "/cases/" + reference;
    String draft = caseUrl + "/reviews/review-1/steps/agency-information/returns/mkuh";
    hospital
        .post(
            draft,
            "{'do': 'save-return', 'answers': {'what-is-known': 'Injured at home. Seen twice.'}}")
        .expectStatus(200);
    hospital
        .send(
            hospital
                .request(
                    caseUrl
                        + "/files?name=Quill.txt&review=review-1&step=agency-information&agency=mkuh")
                .header("Content-Type", "application/octet-stream")
                .POST(HttpRequest.BodyPublishers.ofString("Notes.")))
        .expectStatus(201);

    Page page = page();
    BrowserUser visitor = signedIn(page, "mk-together", "Grace Adeyemi");
    visitor.open("/cases/" + reference + "/history/3/erase");
    page.locator("#value").check(new Locator.CheckOptions().setForce(true));
    visitor.answer("reason", "The family asked.");
    visitor.press("Continue");
    visitor.assertShows("will be removed from 1 draft return");
    screenshot(page, "erasure-impact");

    visitor.open("/cases/" + reference + "/retention");
    page.locator("a:has-text('A file that you cannot see')").click();
    assertThat(page.content()).doesNotContain("Quill");
    assertAccessible(page);
    page.locator("#items").check(new Locator.CheckOptions().setForce(true));
    visitor.answer("reason", "It is about another family.");
    visitor.press("Continue");
    visitor.assertShows("What will be kept");
    assertAccessible(page);
    page.locator("#sure").check(new Locator.CheckOptions().setForce(true));
    visitor.press("Erase these items");
    visitor.assertShows("have been permanently erased");
    screenshot(page, "erasure-stored-data");
    assertThat(hospital.get(caseUrl + "/files").expectStatus(200).body().toString())
        .doesNotContain("Quill");
    assertThat(hospital.get(draft).body().toString()).contains("Injured at home. Seen twice.");

    String stored = MK + "/erasure/cases/" + reference;
    String item = "return.review-1.agency-information.mkuh";
    hospital.get(stored).expectStatus(404);
    unit.get(stored + "?items=unknown").expectStatus(400);
    assertThat(
            unit.get(stored + "?items=" + item, "StoredData")
                .body()
                .at("/impact/draftReturns/kept")
                .asInt(-1))
        .isZero();
    String erase = "{'items': ['" + item + "'], 'reason': 'Asked.', 'confirm': 'cannot be undone'}";
    unit.post(stored, erase).expectStatus(200);
    unit.post(stored, erase).expectStatus(422);
    assertThat(hospital.get(draft).body().toString())
        .contains(Redactor.MARKER)
        .doesNotContain("Seen twice");
  }
}
