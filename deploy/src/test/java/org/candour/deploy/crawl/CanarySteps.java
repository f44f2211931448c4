package org.candour.deploy.crawl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.deploy.crawl.CanaryCase.day;
import static org.candour.deploy.crawl.Role.CONFLICTED;
import static org.candour.deploy.crawl.Role.DECIDER;
import static org.candour.deploy.crawl.Role.DRAFTER;
import static org.candour.deploy.crawl.Role.GRANTED;
import static org.candour.deploy.crawl.Role.NOT_INVOLVED;
import static org.candour.deploy.crawl.Role.OUTSIDER;
import static org.candour.deploy.crawl.Role.RESPONDENT;
import static org.candour.deploy.crawl.Role.SCRUTINEER;
import static org.candour.deploy.crawl.Role.UNIT;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.candour.deploy.launch.Polling;
import org.candour.deploy.launch.TestClock;

/** The parts of a review that are the same in every framework, each storing its canaries. */
record CanarySteps(CanaryCase subject) {
  private static final Pattern NAME_FACT = Pattern.compile("'([a-z-]+)': '\\$SUBJECT_NAME'");

  void refer(Role referrer, String referral, Object... values) {
    NAME_FACT
        .matcher(referral)
        .results()
        .forEach(fact -> subject.remember("name fact", fact.group(1)));
    JsonNode referred = subject.post(referrer, subject.api() + "/cases", referral, values);
    subject.remember("reference", referred.path("reference").asText());
    subject.remember("review", "review-1");
    subject.remember("type", referred.at("/reviews/0/type/id").asText());
    subject.get(UNIT, subject.caseUrl()).path("papers").findValuesAsText("paper").stream()
        .distinct()
        .forEach(paper -> subject.remember("paper", paper));
    subject.remember(
        "referral entry",
        subject.get(UNIT, subject.caseUrl() + "/referrals").at("/referrals/0/place").asText());
    subject.remember("entry", subject.entryWith(Canary.SUBJECT_NAME).path("place").asText());
    recordFamily();
  }

  void addSubject() {
    subject.onCase(
        UNIT, "{'do': 'add-relative', 'details': {'name': '$FURTHER_SUBJECT', 'status': 'died'}}");
    subject.onCase(
        UNIT, "{'do': 'record-subject', 'member': 'relative-3', 'facts': {'died': true}}");
  }

  private void recordFamily() {
    String add =
        "{'do': 'add-relative', 'details': {'name': '$%s', 'relationship': 'mother', 'household': true}}";
    subject.onCase(UNIT, add, Canary.RELATIVE_NAME);
    subject.onCase(
        UNIT,
        "{'do': 'change-family-member', 'member': 'relative-1', 'details': {'note': '$RELATIVE_NOTE'}}");
    subject.onCase(UNIT, add, Canary.REMOVED_RELATIVE);
    subject.onCase(UNIT, "{'do': 'remove-relative', 'member': 'relative-2'}");
    subject.onCase(
        UNIT,
        "{'do': 'change-contact-details', 'member': 'relative-1', 'details': {'safety-warning': '$CONTACT_DETAIL', 'hide-address': true, 'suspected': false}}");
    subject.onCase(UNIT, "{'do': 'add-practitioner', 'details': {'name': '$PRACTITIONER_NAME'}}");
    subject.onCase(UNIT, "{'do': 'note-contact', 'member': 'relative-1', 'note': '$CONTACT_NOTE'}");
    subject.onCase(
        UNIT,
        "{'do': 'make-promise', 'member': 'relative-1', 'text': '$PROMISE', 'due': '%s'}",
        day(7));
    subject.onCase(
        UNIT, "{'do': 'close-promise', 'promise': 'promise-1', 'note': '$PROMISE_OUTCOME'}");
  }

  void attach(Role role, String step, Canary canary) {
    attachToCase(role, "review=review-1&step=" + step, canary);
  }

  void attachToCase(Role role, String query, Canary canary) {
    JsonNode file = subject.attach(role, subject.caseUrl(), query, canary);
    subject.remember("case file", file.path("file").asText());
  }

  void complete(String step) {
    complete(step, "'answers': {}");
  }

  void complete(String step, String fields) {
    subject.onCase(UNIT, "{'do': 'do-step', 'review': 'review-1', 'step': '%s', %s}", step, fields);
  }

  /** Asks one agency for information, with the user in this role as its contact. */
  void ask(String step, String agency, Role contact) {
    if (subject.ids("return step").isEmpty()) {
      subject.remember("return step", step);
    }
    String message =
        switch (contact) {
          case RESPONDENT -> ", 'words': '$REQUEST_TO_RESPONDENT'";
          case DRAFTER -> ", 'words': '$REQUEST_TO_DRAFTER'";
          default -> "";
        };
    subject.remember("agency of " + contact, agency);
    subject.onCase(
        UNIT,
        "{'do': 'ask-agencies', 'review': 'review-1', 'step': '%s', 'agencies': ['%s'],"
            + " 'contacts': [{'agency': '%s', 'person': '@%s'}]%s}",
        step,
        agency,
        agency,
        contact,
        message);
  }

  /** The respondent sends a return, the business unit records another, and a third is a draft. */
  void collectReturns(String option, String field, String otherAgency) {
    String step = subject.id("return step");
    String answers = subject.answers(step, option, Canary.RETURN);
    String otherAnswers = subject.answers(step, option, Canary.OTHER_RETURN);
    subject.onCase(
        UNIT,
        "{'do': 'ask-agencies', 'review': 'review-1', 'step': '%s', 'agencies': ['%s']}",
        step,
        otherAgency);
    uploadReturn(otherAgency, option, otherAnswers);
    attach(RESPONDENT, step + "&agency=" + agencyOf(RESPONDENT), Canary.RETURN_FILE);
    onReturn(RESPONDENT, "{'do': 'send-return', 'answer': '%s', 'answers': %s}", option, answers);
    String place = subject.entryWith(Canary.RETURN).path("place").asText();
    subject.remember("return entry", place);
    subject.remember("entry", place);
    subject.remember("field", field);
    subject.remember("agency", agencyOf(RESPONDENT));
    if (subject.roles().contains(NOT_INVOLVED)) {
      onReturn(NOT_INVOLVED, "{'do': 'send-return', 'answer': 'not-involved'}");
    }
    correctAndErase(place, field);
    askAndReply();
    saveDraft(field);
    subject.post(
        DRAFTER,
        returnUrl(DRAFTER) + "/changes",
        "{'do': 'propose-colleague', 'reason': '$RETURN_PROPOSAL',"
            + " 'contact': {'name': 'Sam Reed', 'address': 'sam.reed@example.org'}}");
    subject.remember(
        "proposal entry", subject.entryWith(Canary.RETURN_PROPOSAL).path("place").asText());
  }

  /** The business unit puts a question to the respondent's agency, which replies. */
  private void askAndReply() {
    String url = subject.caseUrl() + "/questions";
    subject.post(
        UNIT,
        url,
        "{'agencies': ['%s'], 'text': '$QUESTION_TO_AGENCY', 'dueOn': '2099-01-01'}",
        agencyOf(RESPONDENT));
    String question = subject.entryWith(Canary.QUESTION_TO_AGENCY).path("place").asText();
    subject.remember("question entry", question);
    subject.post(
        RESPONDENT,
        url + "/" + question,
        "{'do': 'reply', 'text': '$REPLY_TO_QUESTION', 'holdsInformation': true}");
  }

  /** The business unit uploads one file and abandons it, then saves another as the return. */
  private void uploadReturn(String agency, String option, String answers) {
    String url = subject.returnUrl(agency) + "/upload";
    subject.upload(UNIT, url + "?", Canary.UNSAVED_UPLOAD, Canary.UNSAVED_UPLOAD);

    JsonNode held =
        subject.upload(UNIT, url + "?", Canary.OTHER_RETURN_FILE, Canary.OTHER_RETURN_FILE);
    subject.post(
        UNIT,
        url + "/save",
        "{'upload': '%s', 'sender': '$RETURN_SENDER', 'answer': '%s', 'answers': %s}",
        held.path("upload").asText(),
        option,
        answers);
    subject.remember(
        "case file", subject.get(UNIT, subject.caseUrl() + "/files").at("/files/0/file").asText());
  }

  /** Every role is given the links to a file that the drafter has uploaded and not yet saved. */
  void beginUpload() {
    Canary canary = Canary.UPLOAD_BEING_CHECKED;
    JsonNode held = subject.upload(DRAFTER, returnUrl(DRAFTER) + "/upload?", canary, canary);
    String pages =
        "/p/%s/cases/%s/returns/review-1/%s/%s/upload/"
            .formatted(
                subject.id("partnership"),
                subject.id("reference"),
                subject.id("return step"),
                agencyOf(DRAFTER));
    for (String page : List.of("check", "file")) {
      subject.remember(
          "URL for GET /p/{partnership}/cases/{reference}/returns/{review}/{step}/{agency}/upload/"
              + page,
          pages + page + "?upload=" + held.path("upload").asText());
    }
  }

  /** An erasure also removes private notes and packs, so it comes before them. */
  private void correctAndErase(String place, String field) {
    String correction = "{'do': 'correct', 'place': %s, 'field': '%s', 'value': '$%s'}";
    subject.onCase(UNIT, correction, place, field, Canary.ERASED_ANSWER);
    JsonNode mistake = subject.entryWith(Canary.ERASED_ANSWER);
    subject.onCase(UNIT, correction, place, field, Canary.RETURN_CORRECTION);
    subject.onCase(
        UNIT,
        "{'do': 'erase', 'values': [{'place': %s, 'field': '%s'}], 'reason': '$ERASURE_REASON',"
            + " 'confirm': 'cannot be undone'}",
        mistake.path("place"),
        mistake.at("/what/answers").fieldNames().next());
    subject.disclosures().erased(Canary.ERASED_ANSWER);
  }

  void saveDraft(String field) {
    String agency = agencyOf(DRAFTER);
    subject.remember("agency", agency);
    onReturn(DRAFTER, "{'do': 'save-return', 'answers': {'%s': '$DRAFT_RETURN'}}", field);
    attach(DRAFTER, subject.id("return step") + "&agency=" + agency, Canary.DRAFT_RETURN_FILE);
  }

  /** A preview is shown once and not stored. The second file is saved into the draft. */
  void importChronology() {
    String url = returnUrl(DRAFTER) + "/chronology/import";
    String previewed = CanaryCrawl.chronology(subject.text(Canary.IMPORT_PREVIEW));
    JsonNode preview = subject.post(DRAFTER, url, "{'file': '%s'}", previewed);
    assertThat(subject.disclosures().canariesIn(preview.toString()))
        .contains(Canary.IMPORT_PREVIEW);
    subject.disclosures().erased(Canary.IMPORT_PREVIEW);
    String saved = CanaryCrawl.chronology(subject.text(Canary.IMPORTED_ROW));
    subject.post(DRAFTER, url, "{'file': '%s', 'save': true}", saved);
    subject.remember("chronology import", url);
  }

  private String agencyOf(Role contact) {
    return subject.id("agency of " + contact);
  }

  JsonNode onReturn(Role contact, String body, Object... values) {
    return subject.post(contact, returnUrl(contact), body, values);
  }

  String returnUrl(Role contact) {
    return subject.returnUrl(agencyOf(contact));
  }

  /** One request is granted and one refused. A conflict of interest is declared, and one ended. */
  void manageAccess() {
    requestAccess(GRANTED, Canary.GRANTED_REQUEST_REASON);
    String grant = "{'do': 'give-access', 'person': '@%s', 'until': '%s'}";
    subject.onAccess(UNIT, grant, GRANTED, day(9));
    requestAccess(OUTSIDER, Canary.REFUSED_REQUEST_REASON);
    subject.onAccess(UNIT, grant, OUTSIDER, day(9));
    subject.onAccess(
        UNIT, "{'do': 'end-access', 'person': '@OUTSIDER', 'reason': '$ACCESS_END_REASON'}");
    requestAccess(OUTSIDER, Canary.REFUSED_REQUEST_REASON);
    subject.onAccess(
        UNIT, "{'do': 'refuse-access', 'person': '@OUTSIDER', 'reason': '$ACCESS_REFUSAL_REASON'}");
    String conflict = "{'do': 'declare-conflict', 'person': '@%s', 'reason': '$CONFLICT_REASON'}";
    subject.onAccess(UNIT, conflict, OUTSIDER);
    subject.onAccess(
        UNIT, "{'do': 'end-conflict', 'person': '@OUTSIDER', 'reason': '$CONFLICT_END_REASON'}");
    if (subject.roles().contains(CONFLICTED)) {
      subject.onAccess(UNIT, conflict, CONFLICTED);
    }
    subject.remember("entry", subject.entryWith(Canary.CONFLICT_REASON).path("place").asText());
  }

  void requestAccess(Role role, Canary reason) {
    subject.post(
        role,
        subject.api() + "/access-requests",
        "{'reference': '%s', 'reason': '$%s'}",
        subject.id("reference"),
        reason);
  }

  /** Calls a meeting for now with the decision on its agenda, and calls off a later one. */
  void callMeeting(String body, String step, String overrideReason) {
    String meetings = subject.api() + "/bodies/" + body + "/meetings";
    String call = "{'startsAt': '%s', 'mode': 'remote'}";
    Instant now = TestClock.now().truncatedTo(ChronoUnit.SECONDS);
    subject.remember("body", body);
    subject.remember("step", step);
    subject.remember("meeting", subject.post(UNIT, meetings, call, now).path("meeting").asText());
    JsonNode listed =
        subject.onMeeting(
            UNIT,
            "{'do': 'list-item', 'reference': '%s', 'review': 'review-1', 'step': '%s', 'why': '%s'}",
            subject.id("reference"),
            step,
            overrideReason);
    subject.remember("item", listed.at("/items/0/item").asText());
    subject.onMeeting(
        UNIT,
        "{'do': 'set-joining-link', 'link': 'https://video.example.org/%s'}",
        subject.disclosures().word(Canary.JOINING_LINK));
    subject.onMeeting(
        UNIT,
        "{'do': 'set-meeting-details', 'place': '$MEETING_VENUE', 'link': 'https://video.example.org/%s'}",
        subject.disclosures().word(Canary.JOINING_LINK));
    subject.onMeeting(
        UNIT,
        "{'do': 'change-meeting', 'startsAt': '%s', 'mode': 'in-room', 'minutes': 90, 'place': '$MEETING_VENUE', 'link': 'https://video.example.org/%s'}",
        now,
        subject.disclosures().word(Canary.JOINING_LINK));
    JsonNode file = subject.attach(UNIT, subject.meetingUrl(), "", Canary.MEETING_FILE);
    subject.remember("meeting file", file.path("file").asText());
    subject.remember("meeting file entry", file.path("place").asText());
    String later =
        subject.post(UNIT, meetings, call, now.plus(30, ChronoUnit.DAYS)).path("meeting").asText();
    subject.post(
        UNIT,
        meetings + "/" + later + "/entries",
        "{'do': 'call-off-meeting', 'reason': '$CANCELLATION_REASON'}");
    subject.remember("cancelled meeting", later);
  }

  /** Records who attends, by person and seat, and that the decider chairs. */
  void attend(Map<String, String> seats) {
    seats.forEach(
        (person, seat) ->
            subject.onMeeting(
                UNIT,
                "{'do': 'arrive', 'person': '%s', 'as': 'member', 'mode': 'remote', 'seat': '%s'}",
                person,
                seat));
    JsonNode meeting = subject.onMeeting(UNIT, "{'do': 'take-chair', 'person': '@DECIDER'}");
    subject.remember(
        "arrival", TenantTestData.last(meeting.path("history"), "arrived").path("place").asText());
    new CanaryBusiness(subject).takeItems();
  }

  /** The meeting decides, with these members voting in favour. */
  void decide(String option, Map<String, String> voters, String overrideReason) {
    decide(
        option,
        voters.entrySet().stream()
            .map(voter -> vote(voter.getKey(), voter.getValue(), "aye"))
            .toList(),
        "",
        overrideReason);
  }

  /** The meeting decides with these votes, of which at least one is against. */
  void decideWithDissent(String option, List<String> votes, String overrideReason) {
    decide(option, votes, ", 'dissentReasons': '$DISSENT_REASONS'", overrideReason);
  }

  private void decide(String option, List<String> votes, String dissent, String overrideReason) {
    subject.onMeeting(
        UNIT,
        "{'do': 'decide-item', 'item': '%s', 'option': '%s', 'answers': %s, 'votes': %s, 'why': '%s'"
            + dissent
            + "}",
        subject.id("item"),
        option,
        subject.answers(subject.id("step"), option, Canary.DECISION_REASONS),
        votes,
        overrideReason);
    String place = subject.entryWith(Canary.DECISION_REASONS).path("place").asText();
    subject.remember("decision entry", place);
    subject.remember("entry", place);
    subject.remember("option", option);
  }

  static String vote(String person, String seat, String ballot) {
    return "{'person': '" + person + "', 'seat': '" + seat + "', 'ballot': '" + ballot + "'}";
  }

  /** The chair sends the minutes back once, and then confirms them. */
  void confirmMinutes() {
    for (JsonNode part : subject.get(UNIT, subject.meetingUrl() + "/minutes").path("parts")) {
      String id = part.path("part").asText();
      boolean onCase = id.equals(subject.id("item"));
      boolean aboutCase = subject.ids("item about the case").contains(id);
      if (onCase || aboutCase || id.equals("other-business")) {
        subject.onMinutes(
            UNIT,
            "{'do': 'write-minutes', 'part': '%s', 'text': '$%s', 'seen': %s}",
            id,
            onCase
                ? Canary.MINUTES_ON_CASE
                : aboutCase ? Canary.ITEM_ABOUT_CASE : Canary.MINUTES_OTHER_BUSINESS,
            part.path("mark"));
      }
    }
    String send = "{'do': 'send-minutes'}";
    subject.onMinutes(
        DECIDER,
        "{'do': 'return-minutes', 'place': %s, 'reason': '$COMMENT_ON_MINUTES'}",
        subject.onMinutes(UNIT, send).at("/sent/place"));
    subject.get(UNIT, subject.meetingUrl() + "/minutes"); // shows the comment until they are sent
    subject.onMinutes(
        DECIDER,
        "{'do': 'confirm-minutes', 'place': %s}",
        subject.onMinutes(UNIT, send).at("/sent/place"));
  }

  /** One action for the respondent's agency, taken through its life, and one for another agency. */
  void agreeActions(String otherAgency) {
    String agency = agencyOf(RESPONDENT);
    subject.onCase(
        UNIT,
        "{'do': 'agree-actions', 'review': 'review-1', 'recommends': '$RECOMMENDATION',"
            + " 'how': 'By training.', 'actions': [{'measure': 'An audit.', 'what': '$ACTION', 'agency': '%s', 'person': '@RESPONDENT', 'by': '%s'},"
            + " {'measure': 'An audit.', 'what': '$OTHER_ACTION', 'agency': '%s', 'by': '%s'}]}",
        agency,
        day(30),
        otherAgency,
        day(30));
    subject.remember("action", "1");
    subject.remember("action", "2");
    subject.onCase(
        UNIT,
        "{'do': 'change-action', 'action': 'action-1', 'agency': '%s', 'person': '@RESPONDENT',"
            + " 'by': '%s', 'reason': '$ACTION_CHANGE_REASON'}",
        agency,
        day(40));
    attach(RESPONDENT, "action-1", Canary.ACTION_FILE);
    subject.post(
        RESPONDENT,
        subject.caseUrl() + "/actions/action-1/more-time",
        "{'until': '%s', 'reason': '$ACTION_TIME_REASON'}",
        day(400));
    subject.onCase(
        UNIT,
        "{'do': 'decline-action-time', 'action': 'action-1', 'reason': '$ACTION_TIME_REFUSAL'}");
    subject.post(
        RESPONDENT,
        subject.caseUrl() + "/actions/action-1",
        "{'progress': 'done', 'text': '$ACTION_PROGRESS'}");
    subject.onCase(
        UNIT,
        "{'do': 'answer-action', 'action': 'action-1', 'accepts': false, 'text': '$ACTION_FEEDBACK'}");
    checkImpact();
  }

  /** Proposes a recommendation, and an action whose owner must not hear of it yet. */
  void propose(Role author, String agency) {
    subject.onCase(
        author,
        "{'do': 'propose-recommendation', 'review': 'review-1', 'recommends': '$PROPOSED_RECOMMENDATION'}");
    subject.onCase(
        UNIT,
        "{'do': 'propose-actions', 'review': 'review-1', 'recommendation': 'proposal-1', 'actions':"
            + " [{'what': '$PROPOSED_ACTION', 'measure': 'Ten files.', 'agency': '%s', 'by': '%s'}]}",
        agency,
        day(30));
  }

  private void checkImpact() {
    subject.onCase(
        UNIT,
        "{'do': 'answer-recommendation', 'recommendation': 'recommendation-1', 'response': 'accepted', 'reason': '$RECOMMENDATION_RESPONSE'}");
    subject.onCase(
        UNIT, "{'do': 'set-measure', 'action': 'action-2', 'measure': '$ACTION_MEASURE'}");
    subject.post(
        UNIT, subject.caseUrl() + "/actions/action-2", "{'progress': 'done', 'text': 'Done.'}");
    subject.onCase(UNIT, "{'do': 'answer-action', 'action': 'action-2', 'accepts': true}");
    subject.onCase(
        UNIT,
        "{'do': 'book-impact-check', 'action': 'action-2', 'on': '%s', 'method': '$IMPACT_METHOD'}",
        day(1));
    subject.onCase(
        UNIT,
        "{'do': 'record-impact', 'action': 'action-2', 'result': 'too-early', 'evidence': '$IMPACT_EVIDENCE', 'next': '%s'}",
        day(60));
  }

  void pauseContact() {
    subject.onCase(
        UNIT, "{'do': 'pause-contact', 'askedBy': '$PAUSE_ASKED_BY', 'checkOn': '%s'}", day(30));
  }

  /** The delay stays open, so that the case has a row in the board paper. */
  void scrutinise() {
    pauseContact();
    subject.onCase(
        UNIT,
        "{'do': 'update-proceedings', 'title': '$PROCEEDINGS_UPDATE', 'position': '$PROCEEDINGS_UPDATE', 'contact': '$PROCEEDINGS_UPDATE'}");
    for (String command : List.of("start-delay", "review-delay")) {
      subject.onCase(
          UNIT,
          "{'do': '%s', 'review': 'review-1', 'cause': 'inquest', 'since': '%s', 'reviewBy': '%s', 'reason': '$DELAY_REASON'}",
          command,
          day(0),
          day(30));
    }

    subject.onCase(
        SCRUTINEER, "{'do': 'note-scrutiny', 'note': 'challenge', 'text': '$SCRUTINY_NOTE'}");
    subject.onCase(
        UNIT,
        "{'do': 'answer-challenge', 'place': %s, 'text': '$CHALLENGE_ANSWER'}",
        subject.entryWith(Canary.SCRUTINY_NOTE).path("place"));
    JsonNode drawn =
        subject.post(
            SCRUTINEER,
            subject.api() + "/scrutiny/samples",
            "{'from': '%s', 'to': '%s', 'size': 50, 'seed': 'canary'}",
            day(-1),
            day(0));
    subject.remember("sample", drawn.at("/sample/place").asText());
  }

  /** Samples the decided case for a joint audit, whose conclusions stay a draft. */
  void auditJointly() {
    JointAuditSetup joint = new JointAuditSetup(subject.user(SCRUTINEER));
    String id = joint.draw(subject.id("partnership"));
    joint.conclude(id, subject.disclosures().word(Canary.DRAFT_AUDIT_REPORT));
    subject.remember("joint audit", id);
  }

  /** Audits the decided case blind, replaces each draft, submits the report and writes a diary. */
  void audit() {
    String audits = subject.api() + "/scrutiny/audits";
    String reference =
        subject.post(SCRUTINEER, audits, "{'type': 'decision-audit'}").path("reference").asText();
    String entries = audits + "/" + reference + "/entries";
    JsonNode sampled =
        subject.post(
            SCRUTINEER,
            entries,
            "{'do': 'take-sample', 'from': '%s', 'to': '%s', 'size': 50, 'seed': 'canary', 'blind': true}",
            day(-1),
            day(0));
    assertThat(sampled.at("/work/cases")).hasSize(1);
    String blind = subject.get(SCRUTINEER, audits + "/" + reference + "/worksheets/1").toString();
    assertThat(subject.disclosures().canariesIn(blind))
        .contains(Canary.SUBJECT_NAME, Canary.RETURN_CORRECTION)
        .doesNotContain(Canary.DECISION_REASONS, Canary.RECOMMENDATION, Canary.REPORT_TEXT);
    subject.post(
        SCRUTINEER,
        entries,
        "{'do': 'record-own-decision', 'position': 1, 'option': '%s', 'reasons': '$OWN_DECISION'}",
        subject.id("option"));
    for (Canary notes : List.of(Canary.DRAFT_WORKSHEET, Canary.FILED_WORKSHEET)) {
      subject.post(
          SCRUTINEER,
          entries,
          "{'do': 'save-worksheet', 'position': 1, 'answers': {'scrutiny-verdict': 'disagree', 'information-sufficient': true,"
              + " 'scrutiny-reasons': '$AUDIT_DISAGREEMENT',"
              + " 'criteria-applied': true, 'reasons-clear': true, 'audit-notes': '$%s'}}",
          notes);
    }
    JsonNode draft =
        subject.post(
            SCRUTINEER, entries, "{'do': 'save-report', 'conclusions': '$DRAFT_AUDIT_REPORT'}");
    draft =
        subject.post(
            SCRUTINEER,
            entries,
            "{'do': 'save-report', 'conclusions': '$AUDIT_REPORT', 'revision': %s}",
            draft.at("/work/revision"));
    subject.post(
        SCRUTINEER,
        entries,
        "{'do': 'submit-report', 'matchReason': 'They are invented.', 'revision': %s}",
        draft.at("/work/revision"));
    subject.post(
        SCRUTINEER,
        subject.api() + "/scrutiny/diary",
        "{'do': 'save-diary-entry', 'activity': 'other', 'on': '%s', 'subject': 'Visit', 'notes': '$DIARY_NOTE'}",
        day(0));
    subject.remember("scrutiny audit", reference);
    subject.remember("matter", reference);
  }

  /** A sandbox saves no drafts, and answers 404. */
  private void saveFormDraft() {
    String page = subject.caseUrl().replaceFirst("^/api/partnerships", "/p") + "/log";
    String token = "d-" + "0".repeat(24) + ";;;" + page + ";v.";
    String fields =
        "&draft-state="
            + CrawlEndpoint.encoded(token)
            + "&note-text="
            + CrawlEndpoint.encoded("A draft " + subject.text(Canary.FORM_DRAFT));
    subject.send(DECIDER, subject.user(DECIDER).form("/kept/draft", fields));
  }

  /** Pins a call that has a to-do, and adds a saved email. */
  private void writeLog() {
    String log = subject.caseUrl() + "/log";
    subject.post(
        UNIT,
        log,
        "{'kind': 'call', 'with': 'A solicitor', 'text': '$LOG_ENTRY', 'pin': true, 'toDo': {'what': '%s', 'due': '%s'}}",
        subject.disclosures().word(Canary.LOG_TO_DO),
        day(1));
    String email =
        "From: sam@example.org\nContent-Type: text/plain; charset=utf-8\n\n"
            + subject.text(Canary.LOG_EMAIL);
    JsonNode held = subject.json(UNIT, CrawlRequest.upload(log + "/emails?name=Saved.eml", email));
    JsonNode added =
        subject.post(UNIT, log, "{'kind': 'email', 'upload': '%s'}", held.path("upload").asText());
    subject.remember("log file", added.findPath("original").path("file").asText());
  }

  /** Records a call about something that another organisation owes in the case. */
  void recordCall() {
    String reference = subject.ids("reference").get(0);
    String task =
        subject
            .get(UNIT, subject.api() + "/waiting?due=all")
            .path("tasks")
            .valueStream()
            .filter(owed -> owed.path("reference").asText().equals(reference))
            .findFirst()
            .orElseThrow()
            .path("id")
            .asText();
    subject.post(
        UNIT,
        subject.api() + "/waiting/calls",
        "{'tasks': ['%s'], 'text': '$CHASE_CALL', 'promised': '%s'}",
        task,
        day(1));
  }

  /** Stores what does not depend on the review's progress, and builds the packs. */
  void finish() {
    attachToCase(UNIT, "", Canary.CASE_FILE);
    String notes = subject.caseUrl() + "/notes";
    subject.post(UNIT, notes, "{'note': 'note-1', 'text': '$UNIT_TASK', 'by': '%s'}", day(1));
    subject.post(DECIDER, notes, "{'note': 'note-1', 'text': '$DECIDER_NOTE'}");
    subject.post(UNIT, subject.caseUrl() + "/shared-notes", "{'text': '$SHARED_NOTE'}");
    writeLog();
    saveFormDraft();
    endAnAppointment();
    subject.storeEach(
        new CanaryHistory(subject)::store, new CanaryLearning(subject)::findingAndEvent);
    subject.post(UNIT, subject.api() + "/public-page", "{'turn': 'on'}");
    subject.post(UNIT, subject.api() + "/letterhead", TenantTestData.LETTERHEAD);
    String retention = subject.api() + "/retention";
    hold(retention + "/cases/" + subject.id("reference") + "/entries");
    hold(retention + "/people/entries?person=" + subject.id("person"));
    String reviewPacks = subject.caseUrl() + "/reviews/review-1/packs";
    buildPack(reviewPacks);
    subject.post(DECIDER, reviewPacks + "/1/notes", "{'part': 1, 'text': '$DECIDER_PACK_NOTE'}");
    if (!subject.ids("meeting").isEmpty()) {
      hold(subject.meetingUrl().replace(subject.api(), retention) + "/entries");
    }
  }

  /**
   * Writes the required sections of the review's report, which the chair then returns for changes.
   */
  void returnReport() {
    String entries = subject.caseUrl() + "/reviews/review-1/report/entries";
    for (String section :
        List.of("what-happened", "immediate-safety", "learning", "national-review")) {
      subject.post(
          UNIT,
          entries,
          "{'do': 'save-section', 'section': '%s', 'text': '$REPORT_TEXT'}",
          section);
    }
    JsonNode report = subject.get(UNIT, subject.caseUrl() + "/reviews/review-1/report");
    subject.post(
        UNIT,
        entries,
        "{'do': 'check-text', 'sections': %s, 'recordVersion': %s}",
        report.path("uncheckedSections"),
        report.path("recordVersion"));
    subject.post(UNIT, entries, "{'do': 'submit-report', 'chair': '@DECIDER'}");
    JsonNode submitted =
        subject.post(
            UNIT,
            entries,
            "{'do': 'redirect-report', 'chair': '@DECIDER', 'reason': '$COMMENT_ON_REPORT'}");
    subject.post(
        DECIDER,
        entries,
        "{'do': 'return-report', 'submission': %s, 'reason': '$COMMENT_ON_REPORT'}",
        submitted.path("submission"));
  }

  /** Sends a draft to the body that decided, and answers a member's comment. */
  void circulate(Role author, String step, String document, String body) {
    attach(author, step + "&document=" + document, Canary.DRAFT_FILE);
    subject.remember("document", document);
    String entries = subject.caseUrl() + "/reviews/review-1/documents/" + document + "/entries";
    subject.post(
        author,
        entries,
        "{'do': 'circulate-draft', 'version': 1, 'bodies': ['%s'], 'closes': '2099-01-05', 'message': '$DRAFT_MESSAGE'}",
        body);
    JsonNode documents =
        subject.post(
            DECIDER,
            entries,
            "{'do': 'comment-on-draft', 'version': 1, 'text': '$COMMENT_ON_DRAFT'}");
    subject.post(
        author,
        entries,
        "{'do': 'answer-comment', 'comment': %s, 'accepted': false, 'reply': '$ANSWER_TO_COMMENT'}",
        documents.findValue("comment"));
  }

  /** Sends a draft to two agencies, after declining to once. Only the first comments. */
  void checkFacts(String step, String document) {
    attach(UNIT, step + "&document=" + document, Canary.FACT_CHECK_FILE);
    subject.remember("document", document);

    String entries = subject.caseUrl() + "/reviews/review-1/documents/" + document + "/entries";
    String sending =
        "{'do': '%s', 'version': 1, 'agencies': ['%s'], 'closes': '2099-01-05', 'message': '%s'}";
    String first = subject.id("agency of " + RESPONDENT);
    subject.post(UNIT, entries, sending, "propose-fact-check", first, "$FACT_CHECK_REQUEST");
    subject.post(UNIT, entries, "{'do': 'decline-fact-check', 'reason': '$FACT_CHECK_REFUSAL'}");
    subject.post(UNIT, entries, sending, "send-fact-check", first, "$FACT_CHECK_MESSAGE");
    subject.post(
        UNIT,
        entries,
        sending,
        "send-fact-check",
        subject.id("agency of " + DRAFTER),
        "Please check it.");
    subject.post(
        RESPONDENT,
        entries,
        "{'do': 'comment-on-draft', 'version': 1, 'text': '$FACT_CHECK_COMMENT'}");
  }

  void editReport() {
    subject.post(
        UNIT,
        subject.caseUrl() + "/reviews/review-1/report/entries",
        "{'do': 'save-section', 'section': 'analysis', 'text': '$REPORT_TEXT'}");
  }

  void buildPack(String packs) {
    subject.post(UNIT, packs, "");
    Polling.until(
        "the pack is built", () -> subject.get(UNIT, packs + "/1").path("pages").asInt() > 0);
    subject.remember("pack", packs + "/1");
  }

  private void hold(String entries) {
    subject.post(UNIT, entries, "{'do': 'place-hold', 'reason': '$HOLD_REASON'}");
    subject.post(UNIT, entries, "{'do': 'lift-hold', 'reason': '$HOLD_REASON'}");
    subject.post(UNIT, entries, "{'do': 'place-hold', 'reason': '$HOLD_REASON'}");
  }

  private void endAnAppointment() {
    String leaver = "leaver-" + subject.disclosures().tag();
    JsonNode people =
        subject.addExtra(leaver, "'kind': 'agency', 'agency': '" + agencyOf(DRAFTER) + "'");
    JsonNode appointment =
        people.path("people").findParents("appointments").stream()
            .filter(person -> person.path("person").asText().equals(leaver))
            .findFirst()
            .orElseThrow()
            .at("/appointments/0");
    JsonNode journal = subject.get(UNIT, subject.api() + "/people/journal");
    subject.remember("person", leaver);
    subject.remember("appointment", appointment.path("appointment").asText());
    subject.remember("people entry", appointment.path("place").asText());
    subject.remember(
        "people entry",
        TenantTestData.last(journal.path("entries"), "person-named").path("place").asText());
    subject.post(
        UNIT,
        subject.api() + "/people/entries",
        "{'do': 'end-appointment', 'appointment': %s, 'until': '%s', 'because': 'other', 'reason':"
            + " '$APPOINTMENT_END_REASON'}",
        appointment.path("appointment"),
        day(5));
  }
}
