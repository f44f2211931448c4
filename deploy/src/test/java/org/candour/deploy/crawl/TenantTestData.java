package org.candour.deploy.crawl;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.config.BundledFrameworks;
import org.candour.deploy.launch.Polling;
import org.candour.deploy.launch.TestClock;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.ByteString;

/**
 * One partnership's test data for the crawl: a case and a meeting with it on the agenda, created
 * through the REST API, and their ids. Its texts contain unique marker words.
 *
 * @param unit a member of the partnership's business unit
 */
record TenantTestData(CrawlUser unit, String partnership, CrawlValues values, Set<String> marks) {
  /** The name of the value that holds the id of a meeting which has not begun. */
  private static final String LATER_MEETING = "later-meeting";

  /** A letterhead whose logo is a PNG image of one pixel. */
  static final String LETTERHEAD =
      "{'logo': 'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGNgAAAAAgABSK+kcQAAAABJRU5ErkJggg=='}";

  /**
   * The script that creates one record of every kind.
   *
   * @param refer the body of the referral, with MARK in its texts
   * @param entries the bodies of entries on the case
   * @param decision the step that goes to a meeting, and one of its options
   * @param arrival the body of an arrival at the meeting
   * @param fact a further fact to record, such as {@code died=false}
   * @param unit a member of the business unit
   * @param scrutineer the scrutineer, if any
   * @param asking two people without access to the case, or none
   * @param agency the agency for which a person is appointed
   * @param declares the declarations required before a case is shown, if any
   * @param respondent an agency that owes a return in {@code returnStep}
   */
  record SetupScript(
      String partnership,
      String refer,
      List<String> entries,
      String body,
      String decision,
      String option,
      String arrival,
      String fact,
      String unit,
      String scrutineer,
      List<String> asking,
      String agency,
      String declares,
      String returnStep,
      String respondent) {}

  /**
   * Creates a further case and meeting.
   *
   * @param shared the values that all sets of records in the partnership have in common
   * @param sendable whether to finish the annual report, each of whose saves works out every table
   */
  static TenantTestData create(
      CaseParticipantsSetup.Cast cast,
      SetupScript story,
      Map<String, String> shared,
      boolean sendable) {
    CrawlUser unit = cast.unit();
    String mark = newMarker();
    String base = "/api/partnerships/" + story.partnership();
    String aCase = base + "/cases/" + aCase(unit, story, mark);
    anAction(unit, aCase, story.agency(), mark);
    unit.post(base + "/letterhead", LETTERHEAD);
    String meeting = meetings(story) + "/" + aMeeting(unit, story, List.of(last(aCase)));
    unit.post(meeting + "/entries", story.arrival());
    Map<String, String> all = new HashMap<>(shared);
    all.putAll(values(cast, story, aCase, meeting, sendable));
    all.put("mark", mark);
    String later =
        "{'startsAt': '" + TestClock.today().plusDays(200) + "T10:00:00Z', 'mode': 'remote'}";
    all.put(LATER_MEETING, unit.post(meetings(story), later).path("meeting").asText());
    aPastReview(unit, base, mark, all);
    someLearning(unit, base, aCase, mark, all);
    aPublicReferral(unit, story, mark, all);
    String school =
        "{'do': 'add-organisation', 'agency': 'education', 'name': 'School of " + mark + "'}";
    all.put("organisation", unit.post(base + "/organisations/entries", school).path("id").asText());
    all.put("add-organisation:name", "Surgery of " + mark);
    all.put("change-organisation:name", "Academy of " + mark);
    all.put("add-contact:address", "contact@" + mark.toLowerCase(Locale.ROOT) + ".example");
    all.put("names", mark); // of a subject access request
    all.put("id", "case:" + last(aCase));
    all.put("progress", "false");
    all.put("redact", "Sam Reed");
    all.put("items", "no-such-item"); // to erase
    all.put("listStoredData:items", ""); // lists everything
    all.put("declarations", story.declares().isEmpty() ? none() : story.declares());
    all.putAll(
        new CaseParticipantsSetup(cast, base, last(aCase), mark)
            .create(story.agency(), meeting, all.getOrDefault("item", "")));
    return new TenantTestData(unit, story.partnership(), new CrawlValues(all), Set.of())
        .marked(mark, last(aCase), get(unit, meeting).path("maySit"));
  }

  TenantTestData atLaterMeeting() {
    return new TenantTestData(
        unit, partnership, values.with("meeting", values.of("", LATER_MEETING)), marks);
  }

  /** Refers the script's case, records its entries and returns its reference. */
  static String aCase(CrawlUser unit, SetupScript story, String mark) {
    String cases = "/api/partnerships/" + story.partnership() + "/cases";
    String reference =
        unit.post(cases, story.refer().replace("MARK", mark)).path("reference").asText();
    for (String entry : story.entries()) {
      unit.post(cases + "/" + reference + "/entries", entry.replace("MARK", mark));
    }
    return reference;
  }

  /** Books a meeting with these cases on its agenda, and returns its id. */
  static String aMeeting(CrawlUser unit, SetupScript story, List<String> references) {
    // starts now, because arrivals cannot be recorded before the day of a meeting
    Instant starts = TestClock.now().truncatedTo(ChronoUnit.SECONDS);
    String meeting =
        unit.post(meetings(story), "{'startsAt': '" + starts + "', 'mode': 'remote'}")
            .path("meeting")
            .asText();
    for (String reference : references) {
      unit.post(
          meetings(story) + "/" + meeting + "/entries",
          "{'do': 'list-item', 'reference': '%s', 'review': 'review-1', 'step': '%s', 'why': 'There is no earlier day.'}"
              .formatted(reference, story.decision()));
    }
    return meeting;
  }

  private static String meetings(SetupScript story) {
    return "/api/partnerships/" + story.partnership() + "/bodies/" + story.body() + "/meetings";
  }

  /** Returns an id that does not exist, for things that a framework need not have. */
  private static String none() {
    return "none-" + newMarker().toLowerCase(Locale.ROOT);
  }

  /** Returns a unique marker word made of letters only. */
  private static String newMarker() {
    StringBuilder word = new StringBuilder("Quill");
    UUID.randomUUID()
        .toString()
        .chars()
        .filter(Character::isLetterOrDigit)
        .limit(14)
        .forEach(c -> word.append((char) ('a' + c % 20)));
    return word.toString();
  }

  /**
   * Returns these records with a new saved form, because any erasure in the partnership removes the
   * earlier ones.
   *
   * @param late the business unit member, with an expired session
   */
  TenantTestData withNewSavedForm(CrawlUser late) {
    String id =
        new CaseParticipantsSetup(
                new CaseParticipantsSetup.Cast(unit, Map.of(), late, Optional.empty(), unit),
                "/api/partnerships/" + partnership,
                values.of("", "reference"),
                values.of("", "mark"))
            .savedForm();
    Set<String> all = new TreeSet<>(marks);
    all.add(id);
    return new TenantTestData(unit, partnership, values.with("kept", id), all);
  }

  /**
   * Returns these records after the agency that owes a return proposes another contact, is asked a
   * question and is given an action.
   */
  TenantTestData withProposalBy(CrawlUser contact) {
    String aCase = "/api/partnerships/" + partnership + "/cases/" + values.of("", "reference");
    contact.post(
        "%s/reviews/review-1/steps/%s/returns/%s/changes"
            .formatted(aCase, values.of("/return", "step"), values.of("/return", "agency")),
        "{'do': 'propose-colleague', 'contact': {'name': 'Sam Reed', 'address': 'sam@example.org'}}");
    JsonNode proposal = last(journal(unit, aCase), "colleague-proposed");
    Map<String, String> all = new HashMap<>(values.byName());
    all.put("{agency}/proposals:place", proposal.path("place").asText());
    unit.post(
        aCase + "/questions",
        "{'agencies': ['%s'], 'text': 'Who took the call?', 'dueOn': '2099-01-01'}"
            .formatted(values.of("/return", "agency")));
    String question = last(journal(unit, aCase), "agency-question-asked").path("place").asText();
    for (String where : List.of("{reference}/questions", "changeAgencyQuestion", "uploadReply")) {
      all.put(where + ":place", question);
    }
    unit.post(
        aCase + "/entries",
        ("{'do': 'agree-actions', 'review': 'review-1', 'actions': [{'measure': 'An audit.', 'what': 'Ring back.',"
                + " 'agency': '%s', 'by': '2099-01-01'}]}")
            .formatted(values.of("/return", "agency")));
    all.put("{number}/more-time:number", "2");

    return new TenantTestData(unit, partnership, new CrawlValues(all), marks).withCurrentEtags();
  }

  /** Makes the PDF of the meeting's pack again, because changes to its case put it out of date. */
  void makePackPdf() {
    String pdf =
        "/api/partnerships/%s/bodies/%s/meetings/%s/packs/1/pdf"
            .formatted(partnership, values.of("", "body"), values.of("", "meeting"));
    unit.post(pdf, "");
    Polling.until("the PDF is ready", () -> unit.send(CrawlRequest.get("", pdf)).isSuccessful());
  }

  private static int newest(SetupScript story) {
    return BundledFrameworks.newestVersion(new PartnershipId(story.partnership()));
  }

  private TenantTestData marked(String mark, String reference, JsonNode people) {
    Set<String> all = new TreeSet<>(Set.of(mark, mark.toLowerCase(Locale.ROOT), reference));
    for (String id : List.of("meeting", "item", "appointment", "kept")) {
      all.add(values.of("", id));
    }
    for (JsonNode person : people) {
      all.add(person.path("name").asText());
      all.add(person.path("person").asText());
    }
    return new TenantTestData(unit, partnership, values, all);
  }

  private static Map<String, String> values(
      CaseParticipantsSetup.Cast cast,
      SetupScript story,
      String aCase,
      String meeting,
      boolean sendable) {
    CrawlUser unit = cast.unit();
    String base = "/api/partnerships/" + story.partnership();
    JsonNode file = get(unit, aCase);
    JsonNode review = file.path("reviews").path(0);
    JsonNode seen = get(unit, meeting);
    JsonNode arrival = last(seen.path("history"), "arrived");
    Map<String, String> all = new HashMap<>();
    aDuty(unit, base, all);
    anAddress(unit, story, base, all);
    webhooks(unit, base, all);
    offer(file.at("/itself/next")).ifPresent(o -> all.put("duties/{step}:step", o));
    all.put("partnership", story.partnership());
    all.put("reference", file.path("reference").asText());
    all.put("cases", file.path("reference").asText());
    all.put("review", review.path("review").asText());
    all.put("paper", file.at("/papers/0/paper").asText(none()));
    all.put("type", review.at("/type/id").asText());
    aRegister(unit, base, all);
    aPeriodReport(cast, base, sendable, all);
    audits(unit, base, story.agency(), all);
    all.put("step", offer(review.path("next")).orElseThrow());
    all.put("act", "do");
    all.put("plan-meeting:step", story.decision());
    all.put("list-item:step", story.decision());
    all.put("rule", review.at("/steps/0/rule/id").asText());
    all.put("agency", review.path("agency").asText());
    all.put("agencies", review.path("agency").asText());
    all.put("body", story.body());
    all.put("meeting", last(meeting));
    all.put("item", seen.at("/items/0/item").asText());
    all.put("file", attached(unit, aCase).path("file").asText());
    JsonNode ofMeeting = attached(unit, meeting);
    for (String where : List.of("downloadMeetingFile", "{meeting}/files")) {
      all.put(where + ":file", ofMeeting.path("file").asText());
    }
    all.put("{meeting}/files/erase:place", ofMeeting.path("place").asText());
    attachTerms(unit, aCase, review);
    all.put("replaces", "1");
    all.put("number", "1");
    ordinaryBusiness(unit, base, meeting, all); // first: a new item makes a pack's PDF out of date
    packed(unit, aCase + "/reviews/" + all.get("review") + "/packs");
    packed(unit, meeting + "/packs");
    all.put("PackNote:part", "1");
    attached(unit, aCase); // so that a supplementary pack can be made
    attached(unit, meeting);
    minutes(unit, meeting, all);
    aReturn(story, all);
    all.put("action", "action-1");
    all.put("recommendation", "recommendation-1");
    all.put("/actions/add:standard", ""); // only an audit has standards
    all.put("/actions/recommend:from", review.path("review").asText());
    all.put("/actions/recommend:changes", "recommendation-1");
    all.put("recordOnCase:proposal", "proposal-1");
    all.put("by", "2099-01-01");

    all.put("listActions:which", "open");
    all.put("{partnership}/actions:which", "");
    all.put(
        "{partnership}/actions:agency", story.agency()); // the agency that owns the existing action
    all.put("actions", "action-1");
    all.put("option", story.option());
    all.put("outcome", "agrees");
    all.put("person", arrival.at("/what/person").asText());
    for (String name : List.of("manager", "chair", "checker", "deputy", "expected")) {
      all.put(name, arrival.at("/what/person").asText());
    }
    all.put("seat", seen.at("/seats/0/id").asText());
    all.put("place", "2"); // the referral, which follows the opening of the case
    all.put("referrals/{place}:place", "3");
    all.put("arrivals:place", arrival.path("place").asText());
    all.put("correct-attendance:place", arrival.path("place").asText());
    all.put("version", Integer.toString(newest(story)));
    all.put("versions/compare:from", Integer.toString(newest(story)));
    all.put("problem", "refused");
    all.put("guide", "index");
    all.put("section", "analysis");
    all.put("/refer/:section", "you");
    all.put("/refer/:draft", "0".repeat(26));
    all.put("/refer:errors", "true");
    all.put("/reviews/open/:section", "you");
    all.put("/reviews/open/:errors", "true");
    all.put("/refer:go", "next");
    all.put("/refer:about", "adult");
    all.put("sections", "analysis");
    all.put("recordVersion", "1");
    all.put("restore", "none"); // the demo has not been restored
    all.put("document", "review-terms");
    for (String where : List.of("getDocumentTemplate", "document-templates")) {
      all.put(where + ":form", "referral");
    }
    all.put("document-templates:called", "");
    all.put("bodies", story.body());
    all.put("closes", "2099-01-01");
    all.put("comment", "2");
    all.put("table", CanaryCrawl.chronology("A visit"));
    for (String text : List.of("recommends", "measure", "method", "evidence", "title")) {
      all.put(text, "A few words.");
    }
    all.put("revision", "1");
    all.put("release", "0".repeat(26));
    all.put("turn", "on");
    all.put("open", "");
    all.put("/public/:kind", "");
    all.put("/public/:year", "");
    for (String where : List.of("{partnership}/scrutiny", "/spreadsheets/figures")) {
      all.put(where + ":year", "");
      all.put(where + ":years", "");
    }
    all.put("/scrutiny/reviews:measure", "referrals");
    all.put("submission", "1");
    all.put("format", "word");
    all.put("rung", "1");
    all.put("text", file.path("reference").asText());
    all.put("field", "happened");
    all.put("page", "1");
    all.put("mine", "true");
    all.put("capped", "true");
    all.put("whose", "mine");
    all.put("/work:list", "team");
    all.put("listWaitingTasks:due", "all");
    String owed = owedTask(unit, base, file.path("reference").asText());
    all.put("task", owed);
    all.put("tasks", owed);
    all.put("status", "");
    all.put("done", "recorded");
    all.put("basis", "act");
    all.put("to", "/p/" + story.partnership() + "/work");
    all.put("next", "/p/" + story.partnership() + "/work");
    all.put("manual", "true");
    all.put("create", "true");
    all.put("/declare:person", story.unit());
    all.put("knownAt", TestClock.now().toString());
    all.put("mode", "remote");
    all.put("reason", "A few words.");
    all.put("area", "Northshire");
    all.put("matchReason", "Another person.");
    all.put("/erasure:entry", ""); // lists everything
    for (String day :
        new String[] {
          "startsAt",
          "agreed",
          "on",
          "until",
          "dueOn",
          "happened",
          "start-delay:since",
          "review-delay:since",
          "pause-contact:since",
          "checkOn",
          "reviewBy",
          "end-delay:ended"
        }) {
      all.put(day, "2026-11-16");
    }
    all.put("record-facts:facts", story.fact());
    all.put("correct:field", "withdrawn"); // takes no value, and is refused for a referral
    all.put("received", "");
    all.put("ReviewUnderWay:received", "2026-01-05");
    all.put("ReviewUnderWay:date", "2026-01-06");
    all.put("under-way:from", "");
    all.put("stage", "");
    all.put("sort", "next-due");
    all.put("ended", "");
    all.put("asked", "yes");
    all.put("show", "");
    all.put("select", "all");
    all.put("preview", "");
    all.put("/change:do", "close");
    all.put("record-nil-return:answer", "nil");
    all.put("record-nil-return:givenBy", "The practice manager");
    all.put("changeReturn:name", "A Colleague");
    all.put("changeReturn:address", "colleague@example.org");
    all.put("redirect-report:chair", story.unit());
    all.put("case", file.path("reference").asText());
    all.put("letter", "referrer");
    all.put("{review}/letters:referral", ""); // the review's own referrer
    all.put("getLetter:referral", "");
    all.putIfAbsent("proposal", "colleague");
    all.put("getContactLetter:letter", "invitation");
    all.put("{member}/letters:letter", "invitation");
    all.put("quote", "100");
    all.put("amount", "100");
    all.put("candidate", "2");
    all.put("invite-reviewer:address", "reviewer@example.org");
    all.put("reply-as-reviewer:request", "2");
    all.put("/reviewer:entry", "2");
    all.put("/reviewer:form", "budget");
    all.put("make-promise:due", "2099-01-01");
    unit.post(aCase + "/notes", "{'note': 'note-1', 'text': 'For me.', 'by': '2099-01-01'}");
    all.put("note", "note-1");
    logEmail(unit, aCase, all);
    unit.post(aCase + "/entries", "{'do': 'add-relative', 'details': {'relationship': 'mother'}}");
    all.put("member", "relative-1");
    unit.post(
        aCase + "/entries",
        "{'do': 'make-promise', 'member': 'relative-1', 'text': 'Ring back.', 'due': '2099-01-01'}");
    all.put("promise", "promise-1");
    unit.post(
        aCase + "/entries",
        "{'do': 'add-relative', 'details': {'relationship': 'father', 'do-not-contact': true,"
            + " 'hide-address': false}}");
    all.put("protection", "do-not-contact:relative-2");
    all.put("phrase", "A few words");
    all.put("copies", file.path("reference").asText());
    all.put("{member}/record:step", ""); // a contact that belongs to no step
    all.put("remove-relative:member", "subject"); // refused, so that the relative remains
    all.put("getDeadlinesSheet:due", "all");
    all.put("getActionsSheet:which", "open");
    all.put("getFiguresSheet:to", TestClock.today().toString());
    all.put("imported", "true");
    all.put("which", "0123456789abcdef"); // matches no session, so the crawl signs no user out
    all.put("later", "yes");
    all.put("only", "here");
    all.put("getCaseParts:only", "facts,steps,next,obligations,meetings,papers,names");
    all.put("form", "kept");
    all.put("appoint:kind", "agency");
    all.put("give-access:until", TestClock.today().plusDays(9).toString());
    all.put("day", TestClock.today().toString());
    for (String date : List.of("on", "/invite:from")) {
      all.put(date + "-day", "2");
      all.put(date + "-month", "2");
      all.put(date + "-year", "2026");
    }
    all.put("/invitations:sent", "yes");
    all.put("after", "0");
    all.put("from", "2026-01-01");
    all.put("comparePartnerships:to", TestClock.today().toString());
    all.put("listReviews:to", TestClock.today().toString());
    for (String operation : List.of("checkEvidence", "downloadEvidence")) {
      all.put(operation + ":to", TestClock.today().toString());
      all.put(operation + ":about", "children");
    }
    all.put("downloadEvidence:reason", "identifies-no-one");
    all.put("/learning/evidence:about", "BOTH");
    for (String date : List.of("/learning/evidence:from", "/learning/evidence:to")) {
      all.put(date + "-day", "2");
      all.put(date + "-month", "2");
      all.put(date + "-year", "2027");
    }
    all.put("/questions:search", "");
    all.put("askedBy", "The police");
    all.put("position", "A few words.");
    all.put("duplicate", file.path("reference").asText());
    for (String where : List.of("getReviewReport", "/report/comments", "/report/download")) {
      all.put(where + ":version", ""); // the latest
    }
    all.put("drawSample:to", TestClock.today().toString());
    all.put("size", "1");
    all.put("seed", "walked");
    all.put("concept", "rapid review");
    all.put("yaml", get(unit, base + "/frameworks/" + newest(story)).path("text").asText());
    all.put(
        "saveDraftExamples:yaml",
        BundledFrameworks.examplesText(new PartnershipId(story.partnership()), newest(story)));
    all.put("Idempotency-Key", UUID.randomUUID().toString());
    return all;
  }

  /** Adds a partnership opened by an operator, and the invitation link of its first user. */
  TenantTestData openedBy(CrawlUser operator) {
    Map<String, String> all = new HashMap<>(values.byName());
    all.put("region", "england-and-wales");
    all.put("template", "children");
    all.put("post", "business-manager");
    JsonNode made = CanaryScenarios.openPartnership(operator, "Walked", "Jo");
    all.put("opened", made.path("partnership").asText());
    all.put("secret", last(made.path("link").asText()));
    all.put("link", made.path("link").asText());
    return new TenantTestData(unit, partnership, new CrawlValues(all), marks);
  }

  /** Replaces the case with another of the partnership's cases, chosen at random. */
  TenantTestData another(Random random) {
    String cases = "/api/partnerships/" + partnership + "/cases";
    List<String> references = new ArrayList<>();
    get(unit, cases).path("cases").forEach(c -> references.add(c.path("reference").asText()));
    references.remove(values.of("", "reference"));
    String picked = references.get(random.nextInt(references.size()));
    JsonNode review = get(unit, cases + "/" + picked).path("reviews").path(0);
    JsonNode step = review.path("steps").path(random.nextInt(review.path("steps").size()));
    CrawlValues others =
        values
            .with("reference", picked)
            .with("type", review.at("/type/id").asText())
            .with("step", step.path("step").asText())
            .with("rule", step.at("/rule/id").asText());
    return new TenantTestData(unit, partnership, others, marks);
  }

  /** Refreshes the ETags of the people, the case and the meeting. */
  TenantTestData withCurrentEtags() {
    return withCurrentEtags(operation -> true);
  }

  /** Refreshes the ETags that these operations send. */
  TenantTestData withCurrentEtags(Predicate<String> operations) {
    String base = "/api/partnerships/" + partnership;
    String meeting =
        base + "/bodies/" + values.of("", "body") + "/meetings/" + values.of("", "meeting");
    Map<String, String> all = new HashMap<>(values.byName());
    Map.of(
            "recordOnPeople",
            base + "/people",
            "recordOnCase",
            base + "/cases/" + values.of("", "reference"),
            "recordMeetingBusiness",
            meeting,
            "recordOnMeeting",
            meeting)
        .forEach(
            (operation, url) -> {
              if (operations.test(operation)) {
                all.put(operation + ":If-Match", get(unit, url).path("tag").toString());
              }
            });
    return new TenantTestData(unit, partnership, new CrawlValues(all), marks);
  }

  /** Returns the first step on offer. */
  private static Optional<String> offer(JsonNode next) {
    for (JsonNode offer : next) {
      if (offer.path("act").asText().equals("do")) {
        return Optional.of(offer.path("step").asText());
      }
    }
    return Optional.empty();
  }

  /**
   * Records a duty as done on a day not used yet, because another user may withdraw an earlier
   * record.
   *
   * @return the sequence number of the entry
   */
  private static String done(CrawlUser unit, String base, JsonNode duty) {
    String days = duty.path("done").findValuesAsText("happened").toString();
    LocalDate free = TestClock.today();
    while (days.contains(free.toString())) {
      free = free.minusDays(1);
    }
    String id = duty.path("duty").asText();
    String covers = id.endsWith("-report") ? "'covers': '" + free + "'," : "";
    String done =
        "{'do': 'do-duty', 'note': 'All was read.', %s 'basis': 'report', 'happened': '%s'}"
            .formatted(covers, free);
    return unit.post(base + "/duties/" + id + "/entries", done).findParents("mayRecord").stream()
        .filter(d -> d.path("duty").asText().equals(id))
        .flatMap(d -> d.path("done").findValues("place").stream())
        .max(Comparator.comparing(JsonNode::asLong))
        .orElseThrow()
        .asText();
  }

  /** Creates an overdue action, so that there is an owner to remind. */
  private static void anAction(CrawlUser unit, String aCase, String agency, String mark) {
    String entry =
        "{'do': 'agree-actions', 'review': 'review-1', 'recommends': '%1$s', 'actions': [{'measure': 'An audit.', 'what':"
            + " '%1$s', 'agency': '%2$s', 'by': '%3$s'}], 'basis': 'report', 'happened': '%3$s'}";
    unit.post(aCase + "/entries", entry.formatted(mark, agency, TestClock.today().minusDays(1)));
    // A field that holds the marker alone is taken for a name to search for, and is sent twice.
    unit.post(
        aCase + "/entries",
        "{'do': 'propose-recommendation', 'review': 'review-1', 'recommends': 'Do %1$s', 'how': 'By %1$s'}"
            .formatted(mark));
  }

  /** Returns the id that a case's overdue action has on Waiting for others. */
  private static String owedTask(CrawlUser unit, String base, String reference) {
    return Stream.iterate(1, page -> page + 1)
        .map(page -> get(unit, base + "/waiting?page=" + page).path("tasks"))
        .takeWhile(tasks -> !tasks.isEmpty())
        .filter(tasks -> tasks.findValuesAsText("reference").contains(reference))
        .findFirst()
        .stream()
        .flatMap(JsonNode::valueStream)
        .filter(task -> task.path("reference").asText().equals(reference))
        .findFirst()
        .orElseThrow()
        .path("id")
        .asText();
  }

  /** Adds a saved email with an attachment to a case's log. */
  private static void logEmail(CrawlUser unit, String aCase, Map<String, String> all) {
    String email =
        """
        From: sam@example.org
        Content-Type: text/plain
        Content-Disposition: attachment; filename=Terms.txt

        The terms.
        """;
    String token =
        unit.json(CrawlRequest.upload(aCase + "/log/emails?name=Saved.eml", email))
            .path("upload")
            .asText();
    JsonNode log = unit.post(aCase + "/log", "{'kind': 'email', 'upload': '" + token + "'}");
    for (String where : List.of("downloadLogFile", "copyLogAttachment", "log/files")) {
      all.put(where + ":file", log.findPath("attachments").path(0).path("file").asText());
    }
  }

  /** Names an agency's outstanding return, which only its own staff can see. */
  private static void aReturn(SetupScript story, Map<String, String> all) {
    for (String where :
        List.of("Return", "/return", "-agencies", "importChronology", "getRequestLetter")) {
      all.put(where + ":step", story.returnStep());
      all.put(where + ":agency", story.respondent());
      all.put(where + ":agencies", story.respondent());
    }
    all.put("words", "A few words.");
    all.put("upload", "expired");
    all.put("one", "");
    all.putIfAbsent("nil", "");
    all.put("due", "");
    all.put("everybody", "yes");
  }

  /** Records a recurring duty as done, if the framework has one. */
  private static void aDuty(CrawlUser unit, String base, Map<String, String> all) {
    for (JsonNode duty : get(unit, base + "/duties").findParents("mayRecord")) {
      if (duty.path("mayRecord").asBoolean()) {
        String place = done(unit, base, duty);
        all.put("duty", duty.path("duty").asText());
        all.put("take-back-duty:place", place);
        all.put("duties/{duty}:place", place);
        return;
      }
    }
    // a framework need not have one; the crawl then requests a non-existent one, as elsewhere
    all.put("duty", none());
    all.put("take-back-duty:place", "1");
    all.put("duties/{duty}:place", "1");
  }

  /** Creates the policy drafts and the sandbox, unless the partnership has them. */
  static Map<String, String> policyWork(CrawlUser unit, String partnership) {
    Map<String, String> all = new HashMap<>();
    aDraft(unit, "/api/partnerships/" + partnership, all);
    aSandbox(unit, "/api/partnerships/" + partnership, all);
    return all;
  }

  /** Creates an open policy draft, and an earlier one that was submitted for approval. */
  private static void aDraft(CrawlUser unit, String base, Map<String, String> all) {
    if (get(unit, base + "/drafts").path("drafts").isEmpty()) {
      JsonNode begun = unit.post(base + "/drafts", "{}");
      String sent = base + "/drafts/" + begun.at("/draft/draft").asText();
      String other = "(?m)( says: [^\"',\n]+)\\.$"; // a sentence at the end of its line
      write(
          unit, sent + "/text", begun.path("text").asText().replaceFirst(other, "$1 as ever."), 1);
      write(unit, sent + "/examples", DraftExamples.shortened(begun.path("examples").asText()), 2);
      unit.post(
          sent + "/proposal",
          "{'revision': 3, 'inForceFrom': '%s', 'summary': 'Nothing much.'}"
              .formatted(TestClock.today().plusMonths(18)));
      JsonNode open = unit.post(base + "/drafts", "{}");
      String draft = base + "/drafts/" + open.at("/draft/draft").asText();
      write(unit, draft + "/text", open.path("text").asText() + "\n# A note.\n", 1);
      write(unit, draft + "/examples", DraftExamples.shortened(open.path("examples").asText()), 2);
    }
    for (JsonNode draft : get(unit, base + "/drafts").path("drafts")) {
      if (draft.path("state").asText().equals("open")) {
        all.put("draft", draft.path("draft").asText());
      } else if (draft.path("state").asText().equals("sent")) {
        for (String where : List.of("Proposal", "proposals/{version}")) {
          all.put(where + ":version", Integer.toString(draft.path("basedOn").asInt() + 1));
        }
      }
    }
    all.put("saveDraftText:If-Match", "\"1\"");
    all.put("saveDraftExamples:If-Match", "\"1\"");
    all.put("revision", "1");
    all.put("merge-organisations:organisation", "probation");
    all.put("into", "education");
    all.put("actOnDraft answer:revision", "3"); // the earlier revisions would run every example
    all.put("merge-organisations:revision", "3");
    all.put("inForceFrom", TestClock.today().plusMonths(19).toString());
    all.put("summary", "A few words.");
    all.put("sha256", "00ff");
    all.put("with", "1");
    all.put("versions/compare:to", "draft");
    all.put("template", "children");
    all.put("what", "policy");
    all.put("part", "");
    all.put("spot", "name");
    all.put("draft/build:spot", "bodies");
    all.put("draft/overview:table", "deadlines");
    all.put("policy/draft:back", "overview/panels");
    all.put("draft/build:follows", "");
    all.put("draft/build:precedes", "");
    all.put("at", "changes");
    all.put("draft/part:at", "name");
    all.put("draft/removal:at", "words.case reference");
    all.put("q", "days");
    all.put("saved", "2");
    all.put("add", "");
  }

  static void write(CrawlUser unit, String path, String yaml, int revision) {
    Map<String, String> made = Map.of("If-Match", "\"" + revision + "\"");
    unit.json(new CrawlRequest("", "PUT", path, "application/yaml", yaml, made));
  }

  /**
   * Creates two webhooks: one that remains and one that the crawl removes. They take one kind of
   * change, or each of them would be sent every write of the crawl.
   */
  private static void webhooks(CrawlUser unit, String base, Map<String, String> all) {
    String address = CrawledDemo.webhookReceiver().toString();
    for (String name : List.of("callback", "deleteWebhook:callback")) {
      String webhook = "{'address': '" + address + "', 'kinds': ['case-referred']}";
      JsonNode made = unit.post(base + "/callbacks", webhook);
      all.put(name, made.at("/made/callback").asText());
    }
    all.put("createWebhook:address", address);
    all.put("kinds", "case-referred");
    all.put("redeliverWebhook:change", "01kc0t9x4c0000000000000000");
    all.put("since", "0");
    all.put("listCases:since", ""); // a cursor cannot be combined with a filter
    all.put("listCases:outcome", "");
  }

  /**
   * Gives a person an email address. No email has failed, so the crawl requests a non-existent one.
   */
  private static void anAddress(
      CrawlUser unit, SetupScript story, String base, Map<String, String> all) {
    all.put("mail", "01kc0t9x4c0000000000000000");
    for (JsonNode person : get(unit, base + "/people").findParents("name")) {
      if (person.path("person").asText().equals(story.unit())) {
        unit.post(
            base + "/people/entries",
            "{'do': 'name-person', 'person': '%s', 'name': '%s', 'address': 'unit@example.org'}"
                .formatted(story.unit(), person.path("name").asText()));
        return;
      }
    }
    throw new IllegalStateException("The business unit is not among the people.");
  }

  /** Creates a sandbox in which the user acts as one of its people. */
  private static void aSandbox(CrawlUser unit, String base, Map<String, String> all) {
    boolean open = unit.send(CrawlRequest.get("", base + "/sandbox")).isSuccessful();
    JsonNode sandbox = open ? get(unit, base + "/sandbox") : unit.post(base + "/sandbox", "{}");
    all.put("plays", sandbox.path("plays").asText());
  }

  /** Records a finding and a learning event. The only bulletin with a file is the demo's. */
  private static void someLearning(
      CrawlUser unit, String base, String aCase, String mark, Map<String, String> all) {
    String start = "{'review': 'review-1', 'matchReason': 'They are invented.', 'do': ";
    String day = TestClock.today().toString();
    unit.post(
        aCase + "/learning",
        start + "'record-finding', 'text': '" + mark + "', 'themes': ['neglect']}");
    String arrange =
        "'arrange-learning-event', 'title': '%s', 'venue': 'Room 1', 'startsAt': '%s', 'agencies': ['%s']}"
            .formatted(mark, day, all.getOrDefault("agencies", ""));
    JsonNode review = unit.post(aCase + "/learning", start + arrange).at("/reviews/0");
    String finding = review.at("/items/0/item/id").asText();
    String event = review.at("/shared/0/id").asText();
    all.put("finding", finding);
    all.put("findings", finding);
    all.put("learningItem", event);
    all.put("recordLearning:event", event);
    all.put("attended", all.getOrDefault("agencies", ""));
    all.put("themes", "neglect");
    all.put("theme", "neglect");
    all.put("recordLearning:startsAt", day);
    all.put("answerSharedLearning:on", day);
    for (String text :
        List.of(
            "recordLearning:text",
            "recordLearning:venue",
            "recordLearning:list",
            "answerSharedLearning:name",
            "briefed")) {
      all.put(text, "A few words.");
    }
    all.put("listLearning:kind", "findings");
    all.put("/learning:kind", "findings");
    all.put("/learning:form", "finding");
    all.put("/learning:item", "");
    if (base.endsWith("/mk-together")) {
      Supplier<Optional<String>> bulletin =
          () ->
              get(unit, base + "/learning/shared")
                  .path("items")
                  .valueStream()
                  .filter(item -> item.has("bulletin"))
                  .map(item -> item.path("id").asText())
                  .findFirst();
      Polling.until("the demo has its bulletin", () -> bulletin.get().isPresent());
      Stream.of("getBulletinFile", "{learningItem}/files")
          .forEach(route -> all.put(route + ":learningItem", bulletin.get().orElseThrow()));
    }
  }

  /** Imports a review with one action. The API's removals are refused, so that both remain. */
  private static void aPastReview(
      CrawlUser unit, String base, String mark, Map<String, String> all) {
    String type = all.getOrDefault("type", "");
    String reviews = "Reference,Date referred\n" + mark + "," + TestClock.today();
    unit.post(base + "/history/import/reviews", CanaryHistory.request(reviews, type));
    unit.post(
        base + "/history/import/actions",
        CanaryHistory.request("Review,Action\n" + mark + ",Ring."));
    JsonNode review = CanaryHistory.find(get(unit, base + "/history"), mark);
    all.put("pastReview", review.path("id").asText());
    all.put("pastItem", review.at("/actions/0/id").asText());
    all.put("contents", "reviews");
    all.put("disposal", "due");
    all.put("history:selected", "");
    all.put("removePastReview:reason", "");
    all.put("removeAllHistory:reviews", "99999");
  }

  /** Sends a public referral and declines it, so that the crawl cannot use it up. */
  private static void aPublicReferral(
      CrawlUser unit, SetupScript story, String mark, Map<String, String> all) {
    String inbox = "/api/partnerships/" + story.partnership() + "/public-referrals";
    unit.post(inbox, "{'turn': 'on'}"); // an earlier crawl may have turned the form off
    String request = CanaryPublicReferrals.request(story.partnership(), mark, mark);
    String form = CanaryPublicReferrals.form(story.partnership());
    String reference = unit.post(form, request).path("reference").asText();
    JsonNode declined =
        unit.post(inbox + "/" + reference, "{'do': 'decline', 'reason': '" + mark + "'}");
    all.put("referral", reference);
    all.put("referrals", reference);
    JsonNode another = unit.post(form, request.replace("Robin Vale", "Ellis Thorne"));
    all.put("{referral}/add:referral", another.path("reference").asText());
    all.put("listPublicReferrals:show", "declined");
    for (String where : List.of("downloadPublicReferralFile", "{referral}/files")) {
      all.put(where + ":file", declined.at("/files/0/id").asText());
    }
  }

  /** Starts an annual report, and writes its first required section or all of them. */
  private static void aPeriodReport(
      CaseParticipantsSetup.Cast cast, String base, boolean sendable, Map<String, String> all) {
    CrawlUser unit = cast.unit();
    JsonNode listed = get(unit, base + "/reports").at("/reports/0");
    String register = listed.path("register").asText();
    String period =
        Stream.iterate(YearMonth.parse(listed.path("period").asText()), year -> year.minusYears(1))
            .map(YearMonth::toString)
            .filter(year -> !get(unit, base + "/reports/" + register + "/" + year).has("reference"))
            .findFirst()
            .orElseThrow();
    String report = base + "/reports/" + register + "/" + period;
    JsonNode matter =
        unit.post(
            base + "/matters/" + register,
            "{'answers': {'title': 'The year of %s', 'period-date': '%s-01', 'report-due': '%s'}}"
                .formatted(all.get("reference"), period, TestClock.today().plusMonths(1)));
    if (cast.scrutineer().isEmpty()) {
      unit.post(
          report + "/entries",
          "{'do': 'request-section', 'section': 'scrutiny', 'author': '%s', 'due': '%s'}"
              .formatted(CrawlSetupScripts.DUDLEY_CHAIR, TestClock.today().plusDays(7)));
    }
    JsonNode sections = get(unit, report).path("sections");
    Stream<JsonNode> required =
        sections.valueStream().filter(section -> !section.path("optional").asBoolean());
    String write = "{'do': 'write-section', 'section': '%s', 'text': 'A few words.'}";
    for (JsonNode section : required.limit(sendable ? sections.size() : 1).toList()) {
      CrawlUser writer = section.path("canWrite").asBoolean() ? unit : cast.scrutinyAuthor();
      writer.post(report + "/entries", write.formatted(section.path("id").asText()));
    }
    JsonNode table =
        sections
            .valueStream()
            .flatMap(section -> section.path("tables").valueStream())
            .findFirst()
            .orElseThrow();
    all.put("period", period);
    all.put("purpose", "publication");
    all.put("{partnership}/reports:reference", matter.path("reference").asText());
    String revision = get(unit, report).at("/sections/0/revision").asText();
    String author = get(unit, base + "/people").findPath("person").asText();
    for (String where : List.of("/reports/{register}", "PeriodReport")) {
      all.put(where + ":register", register);
      all.put(where + ":section", sections.get(0).path("id").asText());
      all.put(where + ":revision", revision);
      all.put(where + ":table", table.path("id").asText());
      all.put(where + ":author", author);
      all.put(where + ":due", "2099-01-01");
    }
    for (String where : List.of("/overview", "PartnershipOverview", "ReviewLog")) {
      all.put(where + ":year", period);
    }
  }

  /** Prefers a register in which the business unit can open a matter. */
  private static void aRegister(CrawlUser unit, String base, Map<String, String> all) {
    all.put("register", "board-action-log");
    get(unit, base + "/matters").findParents("mayOpen").stream()
        .filter(register -> register.path("mayOpen").asBoolean())
        .findFirst()
        .ifPresent(register -> all.put("register", register.path("type").asText()));
  }

  /** Opens an audit that is not sent and one that has a form, of each kind that the policy has. */
  private static void audits(CrawlUser unit, String base, String agency, Map<String, String> all) {
    // Two partnerships may give a matter the same reference, so its title shows whose it is.
    String title = "Audit after " + all.get("reference");
    all.put("subject", "self");
    all.put("/audit/subjects:subject", "new");
    for (String name : List.of("grade", "question", "about")) {
      all.put("/audit:" + name, "");
    }
    all.put("recordOnAudit:do", "record-audit-subject");
    all.put("recordOnAudit:name", "Sam Reed");
    all.put("/audit:agency", agency);
    all.put("Audit:agency", agency);
    boolean selfAssesses = base.endsWith("mk-together");
    if (!selfAssesses
        && !get(unit, base + "/matters").findValuesAsText("type").contains("multi-agency-audit")) {
      return;
    }
    String answers =
        switch (last(base)) {
          case "mk-together" -> "'audit-lead': 'Jo Reed'";
          case "dudley" -> "'audit-of': 'child'";
          default -> "'chosen-for': 'sample'";
        };
    answers += ", 'scope': 'All.', 'timescale': 'A year.', 'deadline'";
    String draft = anAudit(unit, base, title, "multi-agency-audit", answers);
    List.of("/audit/subjects", "/audit/questions", "recordOnAudit")
        .forEach(where -> all.put(where + ":reference", draft));
    if (selfAssesses) {
      String sent = anAudit(unit, base, title, "section-11-audit", "'assessments-due'");
      answerAudit(unit, base + "/cases/" + sent, "self-assessments", agency, "self", all);
    } else {
      String sent = base + "/cases/" + anAudit(unit, base, title, "multi-agency-audit", answers);
      unit.post(sent + "/audit/entries", "{'do': 'record-audit-subject', 'name': 'Sam Reed'}");
      answerAudit(unit, sent, "returns", agency, "subject-1", all);
    }
  }

  /** The answers end with the name of the deadline. */
  private static String anAudit(
      CrawlUser unit, String base, String title, String register, String answers) {
    return unit.post(
            base + "/matters/" + register,
            "{'answers': {'title': '%s', %s: '%s'}}"
                .formatted(title, answers, TestClock.today().plusDays(30)))
        .path("reference")
        .asText();
  }

  private static void answerAudit(
      CrawlUser unit,
      String audit,
      String step,
      String agency,
      String subject,
      Map<String, String> all) {
    unit.post(
        audit + "/reviews/review-1/steps/" + step + "/requests",
        "{'do': 'request-returns', 'agencies': ['" + agency + "']}");
    unit.post(
        audit + "/audit/entries",
        "{'do': 'send-audit-form', 'agency': '%s', 'subject': '%s', 'restUnavailable': true}"
            .formatted(agency, subject));
    all.put("subject", subject);
    all.put("/audit:reference", last(audit));
    List.of("getAudit", "saveAuditReportSection", "sendAuditReport")
        .forEach(operation -> all.put(operation + ":reference", last(audit)));
  }

  /**
   * Finds, in the demo's cases, a decision that has a proof, a return, a reviewer and two releases.
   */
  static Map<String, String> laterStages(CrawlUser unit, SetupScript story) {
    String base = "/api/partnerships/" + story.partnership();
    Map<String, String> all = new HashMap<>();
    for (JsonNode caseRow : allCases(unit, base)) {
      String reference = caseRow.path("reference").asText();
      JsonNode entries = journal(unit, base + "/cases/" + reference);
      if (!last(entries, "candidate-recorded").isMissingNode()) {
        all.put("/reviewer:reference", reference);
        all.put("Commission:reference", reference);
      }
      aRelease(reference, entries, all);
      aSentReturn(reference, entries, story.returnStep(), all);
      if (!last(entries, "contact-made").isMissingNode()) { // a letter needs a review under way
        all.put("getContactLetter:reference", reference);
        all.put("{member}/letters:reference", reference);
      }
      JsonNode decided = last(entries, "decision-made");
      for (String where : List.of("getDecisionProof", "/proof", "{place}/meeting")) {
        if (!decided.isMissingNode()) {
          all.put(where + ":reference", reference);
          all.put(where + ":place", decided.path("place").asText());
        }
      }
    }
    return all;
  }

  /** The cases of other tests may have pushed the demo's off the first page. */
  private static List<JsonNode> allCases(CrawlUser unit, String base) {
    return IntStream.rangeClosed(1, get(unit, base + "/cases").path("pages").asInt())
        .mapToObj(page -> get(unit, base + "/cases?page=" + page).path("cases"))
        .flatMap(JsonNode::valueStream)
        .toList();
  }

  /** Only a return that has been sent can be downloaded. */
  private static void aSentReturn(
      String reference, JsonNode entries, String step, Map<String, String> all) {
    for (JsonNode entry : entries) {
      if (entry.path("kind").asText().equals("step-done")
          && entry.at("/what/step").asText().equals(step)) {
        all.put("{agency}/download:reference", reference);
        all.put("{agency}/download:agency", entry.at("/what/agency").asText());
        return;
      }
    }
  }

  private static JsonNode journal(CrawlUser unit, String aCase) {
    return unit.json(new CrawlRequest("", "GET", aCase + "/journal", "", "", Map.of()))
        .path("entries");
  }

  /** The live release only shows the form for a withdrawal, so that the crawl leaves it live. */
  private static void aRelease(String reference, JsonNode entries, Map<String, String> all) {
    JsonNode prepared = last(entries, "release-prepared");
    if (prepared.isMissingNode()) {
      return;
    }
    List<String> routes =
        last(entries, "release-published").isMissingNode()
            ? List.of("/publication", "Publication")
            : List.of(
                "GET /p/{partnership}/cases/{reference}/reviews/{review}/publication/{step}/withdraw");
    for (String where : routes) {
      all.put(where + ":reference", reference);
      all.put(where + ":step", prepared.at("/what/step").asText());
    }
  }

  static JsonNode last(JsonNode entries, String kind) {
    JsonNode found = entries.path(-1);
    for (JsonNode entry : entries) {
      found = entry.path("kind").asText().equals(kind) ? entry : found;
    }
    return found;
  }

  private static String last(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  static JsonNode get(CrawlUser user, String path) {
    return user.json(CrawlRequest.get("", path));
  }

  /** Adds an item with a paper and, if a body meets in public, books a meeting of it. */
  private static void ordinaryBusiness(
      CrawlUser unit, String base, String meeting, Map<String, String> all) {
    JsonNode items =
        unit.post(meeting + "/business/entries", "{'do': 'add-item', 'title': 'An item'}")
            .path("items");
    String item = items.get(items.size() - 1).path("item").asText();
    all.put("businessItem", item);
    all.put("recordMeetingBusiness:item", item);
    String papers = meeting + "/business/" + item + "/papers?name=Note.txt";
    String paper = unit.json(CrawlRequest.upload(papers, "A note.")).path("file").asText();
    all.put("downloadAgendaItemPaper:file", paper);
    all.put("{businessItem}/papers:file", paper);
    for (String text :
        List.of(
            "title", "summary", "exemption", "wording", "asker", "question", "response", "note")) {
      all.put("recordMeetingBusiness:" + text, "A few words.");
      all.put("proposeAgendaItem:" + text, "A few words.");
    }
    all.put("business", "financial");
    all.put("inPublic", "false");
    all.put("close-item:outcome", "deferred");
    all.put("close-item:to", all.get("body"));
    all.put("put-motion:result", "carried");
    if (get(unit, base + "/bodies").findValuesAsText("body").contains(CanaryRoutes.PUBLIC_BODY)) {
      String call = "{'startsAt': '" + TestClock.today().plusDays(40) + "', 'mode': 'in-room'}";
      JsonNode called = unit.post(base + "/bodies/" + CanaryRoutes.PUBLIC_BODY + "/meetings", call);
      for (String where : List.of("{meeting}/public", "searchPublicMeeting")) {
        all.put(where + ":body", CanaryRoutes.PUBLIC_BODY);
        all.put(where + ":meeting", called.path("meeting").asText());
      }
    }
  }

  /** Attaches the terms of reference, so that the review has a document with its forms. */
  private static void attachTerms(CrawlUser user, String aCase, JsonNode review) {
    List<String> steps = review.path("steps").findValuesAsText("step");
    String url = aCase + "/files?name=Terms.txt&document=review-terms&step=%s&review=%s";
    Stream.of("terms-drafted", "practice-terms", "dates-circulated")
        .filter(steps::contains)
        .findFirst()
        .map(step -> url.formatted(step, review.path("review").asText()))
        .ifPresent(path -> user.json(CrawlRequest.upload(path, "The terms.")));
  }

  /** Attaches a file to a case or a meeting. */
  private static JsonNode attached(CrawlUser user, String to) {
    return user.json(CrawlRequest.upload(to + "/files?name=Note.txt", "A note."));
  }

  /** Makes a pack, which is generated in the background. */
  private static void packed(CrawlUser user, String packs) {
    user.post(packs, "");
    Polling.until("the pack is built", () -> get(user, packs + "/1").path("pages").asInt() > 0);
  }

  /** Writes minutes with a note, and submits them if an attendee can confirm them. */
  private static void minutes(CrawlUser unit, String meeting, Map<String, String> all) {
    String nothing = "e3b0c44298fc1c14"; // the fingerprint of empty text
    all.put("write-minutes:part", "other-business");
    all.put("minutes/parts:part", "other-business");
    all.put("write-minutes:text", "A few words.");
    all.put("write-minutes:seen", ByteString.utf8("A note.").sha256().hex().substring(0, 16));
    for (String where : List.of("getMinutes", "minutes/versions")) {
      all.put(where + ":version", "1");
    }
    all.put("confirm-minutes:place", "1");
    all.put("return-minutes:place", "1");
    all.put("comes", "no");
    all.put("link", "https://video.example.org/j/1");
    String entries = meeting + "/minutes/entries";
    unit.post(
        entries,
        "{'do': 'write-minutes', 'part': 'other-business', 'text': 'A note.', 'seen': '"
            + nothing
            + "'}");
    if (!get(unit, meeting + "/minutes").path("chairs").isEmpty()) {
      unit.post(entries, "{'do': 'send-minutes'}");
    }
  }
}
