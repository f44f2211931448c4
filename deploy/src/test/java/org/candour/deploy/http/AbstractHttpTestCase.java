package org.candour.deploy.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.candour.deploy.launch.SharedService;
import org.candour.deploy.launch.TestClock;
import org.junit.jupiter.api.Tag;

/** The base class of HTTP-level tests, which call the shared running service without a browser. */
@Tag("http")
abstract class AbstractHttpTestCase {
  static final String MK = "/partnerships/mk-together";

  private static final Map<String, RawHttpUser> SIGNED_IN = new ConcurrentHashMap<>();

  static URI baseUrl() {
    return SharedService.get().baseUrl();
  }

  static String log() {
    return SharedService.get().log();
  }

  static RawHttpResponse raw(String head) {
    return RawHttpResponse.send(baseUrl(), head, "");
  }

  /** Returns a client signed in as a business unit member. */
  static RawHttpUser businessUnit() {
    return as("grace-adeyemi");
  }

  /**
   * Returns a client in the session that all tests share for this person. A test that ends its
   * session needs {@link RawHttpUser#signedIn} instead.
   */
  static RawHttpUser as(String person) {
    return SIGNED_IN.computeIfAbsent(person, id -> RawHttpUser.signedIn(baseUrl(), id)).copy();
  }

  static void assertPage(int status, RawHttpResponse answer) {
    assertEquals(status, answer.status(), answer::toString);
    assertEquals(Optional.of("text/html;charset=UTF-8"), answer.header("Content-Type"));
    assertTrue(answer.body().contains("govuk-template"), answer::toString);
  }

  static void assertSays(int status, String text, RawHttpResponse answer) {
    assertPage(status, answer);
    assertTrue(answer.body().contains(text), () -> text + "\n" + answer.body());
  }

  static String last(String path) {
    return path.replaceAll(".*/", "");
  }

  static RawHttpResponse done(RawHttpUser caller, String path, String json, String... headers) {
    RawHttpResponse answer = caller.api("POST", path, json, headers);
    assertTrue(answer.status() == 200 || answer.status() == 201, answer::toString);
    return answer;
  }

  /** Returns the API path of the new resource. */
  static String created(RawHttpUser user, String path, String json) {
    return path + "/" + last(done(user, path, json).header("Location").orElseThrow());
  }

  /** Adds an entry to the journal of the resource at this API path. */
  static RawHttpResponse enter(RawHttpUser user, String resource, String json) {
    return done(user, resource + "/entries", json);
  }

  /** Returns the path of the page for the resource at this API path. */
  static String page(String resource) {
    return resource
        .replace("/partnerships/", "/p/")
        .replaceFirst("/bodies/([^/]+)/meetings", "/meetings/$1");
  }

  /** Refers a new case with this reason and returns the path of its page. */
  static String refer(RawHttpUser team, String reason) {
    return page(created(team, MK + "/cases", referral(reason)));
  }

  static String referral(String reason) {
    return "{'type': 'child-rapid-review', 'agency': 'mkcc', 'facts': {'subject': 'child',"
        + " 'abuse': 'known', 'seriously-harmed': true}, 'answers': {'reason': '"
        + reason
        + "'}}";
  }

  /** Refers a child of whom only the name is known, and returns the API path of the case. */
  static String child(RawHttpUser unit, String name) {
    String referral =
        "{'type': 'child-rapid-review', 'agency': 'mkcc', 'facts': {'subject': 'child',"
            + " 'subject-name': '%s'}, 'answers': {'reason': 'Injured.'}}";
    return created(unit, MK + "/cases", referral.formatted(name));
  }

  /** Books a meeting of the body at this API path, and returns the meeting's. */
  static String book(RawHttpUser unit, String body, int daysAhead) {
    String call = "{'startsAt': '%s', 'mode': 'in-room'}";
    return created(unit, body + "/meetings", call.formatted(TestClock.today().plusDays(daysAhead)));
  }

  /** Puts a case's step on an empty agenda, and returns the item's id. */
  static String list(RawHttpUser unit, String meeting, String aCase, String step) {
    String entry = "{'do': 'list-item', 'reference': '%s', 'review': 'review-1', 'step': '%s'}";
    return enter(unit, meeting, entry.formatted(last(aCase), step))
        .json()
        .requiredAt("/items/0/item")
        .asText();
  }

  /** Lists the case at a meeting tomorrow and returns the path of the item's page. */
  static String itemOf(RawHttpUser team, String aCase) {
    String meeting = prepareMeeting(team, aCase);
    return page(meeting) + "/items/" + list(team, meeting, aCase, "recommendation");
  }

  /** Makes the case ready for the panel, and returns the API path of a meeting tomorrow. */
  static String prepareMeeting(RawHttpUser team, String aCase) {
    String entry = "{'do': 'do-step', 'review': 'review-1', 'step': '%s'}";
    for (String step :
        List.of("threshold-agreement', 'answer': 'strategy-meeting", "referral-form", "begin")) {
      enter(team, MK + "/cases/" + last(aCase), entry.formatted(step));
    }
    return book(team, MK + "/bodies/lcrp", 1);
  }
}
