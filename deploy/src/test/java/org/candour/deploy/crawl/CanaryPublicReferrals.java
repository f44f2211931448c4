package org.candour.deploy.crawl;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/**
 * Sends public referrals: one waits, one is declined, one is declined by a colleague and erased,
 * and one joins the case.
 */
record CanaryPublicReferrals(CanaryCase subject, String colleague) {
  static String form(String partnership) {
    return "/api/public/" + partnership + "/referral-form";
  }

  /** Returns the crawl's referral as a public one, with this text in its answers and its file. */
  static String request(String partnership, String referrer, String text) {
    String file = Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    return CrawlSetupScripts.of(partnership)
            .refer()
            .replace("Child MARK", "Robin Vale")
            .replace("MARK", text)
            .replaceFirst("(, ?'basis'.*|})$", "")
        + ", 'referrer': {'name': '%s', 'email': 'jo@example.org', 'telephone': '01632 960 555'}"
            .formatted(referrer)
        + ", 'files': [{'name': 'Note.txt', 'content': '%s'}]}".formatted(file);
  }

  void store() {
    String inbox = subject.api() + "/public-referrals";
    subject.post(Role.UNIT, inbox, "{'turn': 'on'}");
    subject.remember("URL for listPublicReferrals", inbox + "?show=declined");
    subject.remember(
        "URL for GET /p/{partnership}/referrals",
        "/p/" + subject.id("partnership") + "/referrals?show=declined");

    JsonNode waiting = subject.get(Role.UNIT, send(Canary.WAITING_REFERRAL));
    subject.remember(
        "URL for GET /p/{partnership}/referrals/{referral}/add",
        "/p/%s/referrals/%s/add?case=%s"
            .formatted(
                subject.id("partnership"),
                waiting.at("/referral/reference").asText(),
                subject.id("reference")));
    subject.remember("referral file", waiting.at("/files/0/id").asText());
    JsonNode declined =
        subject.post(
            Role.UNIT,
            send(Canary.DECLINED_REFERRAL),
            "{'do': 'decline', 'reason': '$DECLINE_REASON'}");
    subject.remember("referral file", declined.at("/files/0/id").asText());
    String erased = send(Canary.ERASED_REFERRAL);
    subject.postAs(
        colleague,
        inbox,
        "{'decline': {'referrals': ['%s'], 'reason': '%s'}}"
            .formatted(
                erased.substring(erased.lastIndexOf('/') + 1),
                subject.text(Canary.ERASED_REFERRAL)));
    subject.post(
        Role.UNIT,
        erased,
        "{'do': 'erase', 'reason': '$REFERRAL_ERASURE_REASON', 'confirm': 'cannot be undone'}");
    subject.disclosures().erased(Canary.ERASED_REFERRAL);
    subject.post(
        Role.UNIT,
        send(Canary.FURTHER_REFERRAL, "Ellis Thorne"),
        "{'do': 'add-to-case', 'case': '%s'}".formatted(subject.id("reference")));
    for (JsonNode referral :
        subject.get(Role.UNIT, subject.caseUrl() + "/referrals").path("referrals")) {
      subject.remember("referral entry", referral.path("place").asText());
    }
  }

  /** Returns the referral's URL. */
  private String send(Canary canary) {
    return send(canary, "Robin Vale");
  }

  private String send(Canary canary, String child) {
    String partnership = subject.id("partnership");
    String request =
        request(partnership, subject.disclosures().word(canary), subject.text(canary))
            .replace("Robin Vale", child);
    String reference =
        subject.post(Role.VISITOR, form(partnership), request).path("reference").asText();
    subject.remember("referral", reference);
    return subject.api() + "/public-referrals/" + reference;
  }
}
