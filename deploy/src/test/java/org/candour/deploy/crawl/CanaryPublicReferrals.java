package org.candour.deploy.crawl;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Sends three public referrals: one waits, one is declined, and one is declined and erased. */
record CanaryPublicReferrals(CanaryCase subject) {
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
    subject.remember("referral file", waiting.at("/files/0/id").asText());
    JsonNode declined =
        subject.post(
            Role.UNIT,
            send(Canary.DECLINED_REFERRAL),
            "{'do': 'decline', 'reason': '$DECLINE_REASON'}");
    subject.remember("referral file", declined.at("/files/0/id").asText());
    String erased = send(Canary.ERASED_REFERRAL);
    subject.post(
        Role.UNIT,
        subject.api() + "/public-referrals",
        "{'decline': {'referrals': ['%s'], 'reason': '$ERASED_REFERRAL'}}"
            .formatted(erased.substring(erased.lastIndexOf('/') + 1)));
    subject.post(
        Role.UNIT,
        erased,
        "{'do': 'erase', 'reason': '$REFERRAL_ERASURE_REASON', 'confirm': 'cannot be undone'}");
    subject.disclosures().erased(Canary.ERASED_REFERRAL);
  }

  /** Returns the referral's URL. */
  private String send(Canary canary) {
    String partnership = subject.id("partnership");
    String request = request(partnership, subject.disclosures().word(canary), subject.text(canary));
    String reference =
        subject.post(Role.VISITOR, form(partnership), request).path("reference").asText();
    subject.remember("referral", reference);
    return subject.api() + "/public-referrals/" + reference;
  }
}
