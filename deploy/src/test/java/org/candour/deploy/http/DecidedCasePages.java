package org.candour.deploy.http;

import static org.candour.deploy.http.AbstractHttpTestCase.done;
import static org.candour.deploy.http.AbstractHttpTestCase.last;

import java.time.Duration;
import org.candour.deploy.launch.TestClock;

/**
 * Test fixture: the pages of a case and of the meeting that decided it, quorate or not.
 *
 * @param item the page of the agenda item
 */
record DecidedCasePages(String aCase, String meeting, String item) {
  static final String DUDLEY = "/partnerships/dudley";

  /** Creates the case in one partnership, answering every text question with this text. */
  static DecidedCasePages in(RawHttpUser dudley, String text) {
    String then = TestClock.now().minus(Duration.ofDays(14)).toString();
    String happened = "'basis': 'report', 'happened': '" + then + "'";
    String w = "'" + text + "'";
    RawHttpResponse made =
        done(
            dudley,
            DUDLEY + "/cases",
            "{'type': 'child-rapid-review', 'agency': 'icb', 'facts': {'abuse': 'known'},"
                + " 'answers': {'why-refer': "
                + w
                + ", 'safeguarding-lead': "
                + w
                + ", 'lead-agrees': true},"
                + happened
                + "}");
    String reference = last(made.header("Location").orElseThrow());
    done(
        dudley,
        DUDLEY + "/cases/" + reference + "/entries",
        "{'do': 'do-step', 'review': 'review-1', 'step': 'scoping-sent', 'answers':"
            + " {'records-clause': true},"
            + happened
            + "}");
    String body = DUDLEY + "/bodies/rapid-review-meeting/meetings";
    String starts = TestClock.now().toString();
    RawHttpResponse called = done(dudley, body, "{'startsAt': '" + starts + "', 'mode': 'remote'}");
    String meeting = last(called.header("Location").orElseThrow());
    String entries = body + "/" + meeting + "/entries";
    done(
        dudley,
        entries,
        "{'do': 'list-item', 'reference': '"
            + reference
            + "', 'review': 'review-1', 'step': 'rapid-review'}");
    RawHttpResponse raw =
        done(
            dudley,
            entries,
            "{'do': 'arrive', 'person': 'marie-lennox', 'as': 'member', 'mode': 'remote', 'seat':"
                + " 'local-authority', 'basis': 'report', 'happened': '"
                + starts
                + "'}");
    done(
        dudley,
        entries,
        "{'do': 'decide-item', 'item': '"
            + AbstractHttpTestCase.item(raw)
            + "', 'option': 'none', 'basis': 'report', 'happened': '"
            + TestClock.now()
            + "', 'answers': {'facts-reviewed': "
            + w
            + ", 'immediate-danger': false, 'immediate-action': "
            + w
            + ", 'improvement-potential': "
            + w
            + ", 'alternative-considered': "
            + w
            + ", 'template-agreed': true}}",
        "If-Match",
        raw.header("ETag").orElseThrow());
    String page = "/p/dudley/meetings/rapid-review-meeting/" + meeting;
    return new DecidedCasePages(
        "/p/dudley/cases/" + reference, page, page + "/items/" + AbstractHttpTestCase.item(raw));
  }
}
