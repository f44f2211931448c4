package org.candour.deploy.crawl;

import static org.candour.deploy.crawl.CanaryCase.day;
import static org.candour.deploy.crawl.Role.ACCESS_APPROVER;
import static org.candour.deploy.crawl.Role.ACTION_OWNER;
import static org.candour.deploy.crawl.Role.ARBITER;
import static org.candour.deploy.crawl.Role.BLIND_READER;
import static org.candour.deploy.crawl.Role.CONFLICTED;
import static org.candour.deploy.crawl.Role.DECIDER;
import static org.candour.deploy.crawl.Role.DRAFTER;
import static org.candour.deploy.crawl.Role.ENDORSER;
import static org.candour.deploy.crawl.Role.GRANTED;
import static org.candour.deploy.crawl.Role.MANAGER;
import static org.candour.deploy.crawl.Role.NOT_INVOLVED;
import static org.candour.deploy.crawl.Role.OPERATOR;
import static org.candour.deploy.crawl.Role.OUTSIDER;
import static org.candour.deploy.crawl.Role.REFERRER;
import static org.candour.deploy.crawl.Role.RESPONDENT;
import static org.candour.deploy.crawl.Role.SCRUTINEER;
import static org.candour.deploy.crawl.Role.STEP_OWNER;
import static org.candour.deploy.crawl.Role.UNDECLARED;
import static org.candour.deploy.crawl.Role.UNIT;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Takes one case through each partnership's own process. The core roles appear in all of them; a
 * role that depends on a framework's rules appears where that framework has the rule.
 */
record CanaryScenarios(DemoUsers users) {
  static final String OPERATOR_ID = "robin-ellis";
  static final String FOUNDER_ID = "jo-hartley";

  private static final String NO_SECRET = "There is no other day.";

  private static final String KENT_REFERRAL =
      "{'type': 'rapid-review', 'agency': 'county-council', 'facts': {'child-name':"
          + " '$SUBJECT_NAME', 'panel-notified': true, 'abuse': 'known', 'died': true, 'place':"
          + " 'our-area'}, 'answers': {'national-reference': '$NARRATIVE', 'initial-assessment':"
          + " '$NARRATIVE'}}";

  private static final String TEMPLATE_REFERRAL =
      "{'type': 'rapid-review', 'agency': '%s', 'facts': {'person-name': '$SUBJECT_NAME',"
          + " 'abuse': 'known', 'died': true, 'place': 'our-area'}}";

  /** With a chronology, a scrutineer who endorses, and a panel member with a conflict. */
  CanaryCase mkTogether() {
    CanaryCase mk = new CanaryCase(users, "mk-together");
    mk.cast(UNIT, "grace-adeyemi");
    mk.cast(SCRUTINEER, "imran-qureshi");
    mk.cast(DECIDER, "owen-pritchard");
    mk.cast(CONFLICTED, "susan-bright");
    mk.cast(STEP_OWNER, "ruth-kessler");
    // both sit on the Review Group, which this review never reaches
    mk.cast(REFERRER, "priya-nair");
    mk.cast(RESPONDENT, "colin-west");
    mk.castFor(DRAFTER, "probation");
    mk.castFor(NOT_INVOLVED, "education");
    mk.castFor(ACTION_OWNER, "bucks-fire");
    mk.remember("action owner", "bucks-fire");
    castRequesters(mk, "voluntary-sector");
    mk.castAs(
        Role.MATTER_READER,
        "'kind': 'seat', 'agency': 'scas', 'body': 'delivery', 'seat': 'ambulance'");
    CanarySteps steps = new CanarySteps(mk);
    CanaryProtections protections = mk.repeatProtectedText();
    steps.refer(
        REFERRER,
        "{'type': 'child-rapid-review', 'agency': 'mkuh', 'facts': {'subject': 'child',"
            + " 'subject-name': '$SUBJECT_NAME', 'abuse': 'known', 'seriously-harmed': true, 'place':"
            + " 'our-area'}, 'answers': {'reason': '$NARRATIVE'}}");
    steps.attach(REFERRER, "referral", Canary.REFERRAL_FILE);
    steps.complete("threshold-agreement", "'answer': 'strategy-meeting'");
    mk.remember("case duty", "serious-incident-notification");
    steps.complete("referral-form");
    steps.complete("begin");
    steps.attach(UNIT, "strategy-minutes", Canary.STEP_FILE);
    steps.complete("strategy-minutes", "'answers': {'decided': '$STEP_ANSWER'}");
    steps.ask("agency-information", "cnwl", RESPONDENT);
    steps.ask("agency-information", "probation", DRAFTER);
    steps.ask("agency-information", "education", NOT_INVOLVED);
    steps.recordCall();
    steps.collectReturns("return", "what-is-known", "tvp");
    protections.recordReturn();
    steps.onReturn(
        DRAFTER,
        "{'do': 'save-return', 'answers': {'chronology': [{'day': '%s', 'event': '$DRAFT_RETURN'}]}}",
        day(-9));
    steps.importChronology();
    mk.storeEach(steps::beginUpload);
    steps.manageAccess();
    mk.storeEach(() -> steps.propose(UNIT, "cnwl"));
    Map<String, String> panel =
        Map.of("@DECIDER", "health", "helen-marsh", "council-children", "tom-ferris", "police");
    steps.callMeeting("lcrp", "recommendation", NO_SECRET);
    steps.attend(panel);
    steps.buildPack(mk.meetingUrl() + "/packs");
    steps.decide("nfa", panel, NO_SECRET);
    mk.onCase(
        DECIDER,
        "{'do': 'answer-record', 'place': %s, 'answer': 'voted-otherwise', 'text':"
            + " '$COMMENT_ON_DECISION_RECORD'}",
        mk.id("decision entry"));
    steps.confirmMinutes();
    steps.scrutinise();
    steps.agreeActions("bucks-fire");
    mk.storeEach(() -> steps.checkFacts("draft-report", "review-report"));

    steps.finish();
    CanaryBusiness business = new CanaryBusiness(mk);
    mk.storeEach(
        business::raiseItem,
        () -> business.publishMeeting(users.signedIn("martin-ellery")),
        business::openMatter,
        business::draftReports,
        new CanaryPublicReferrals(mk, "martin-ellery")::store,
        new CanaryLearning(mk)::course,
        protections::protect);
    return mk;
  }

  /**
   * The demo's review that is ready to publish, whose report still names a relative. Its first
   * release is sent back, and a later draft of the report is never signed off.
   */
  CanaryCase published() {
    CanaryCase mk = new CanaryCase(users, "mk-together");
    mk.cast(UNIT, "grace-adeyemi");
    mk.cast(DECIDER, "susan-bright");
    JsonNode found = mk.post(UNIT, mk.api() + "/find", "{'text': 'Dennis Harcourt'}");
    mk.remember("reference", found.findValue("reference").asText());
    mk.remember("review", "review-1");
    mk.remember("publishing step", "publication");
    mk.onCase(
        UNIT,
        "{'do': 'change-contact-details', 'member': 'relative-1', 'details': {'safety-warning': '$CONTACT_DETAIL', 'hide-address': true}}");
    JsonNode report = mk.get(UNIT, mk.caseUrl() + "/publication").at("/releases/0/files/0/place");
    String files = ", 'files': [{'place': " + report + "}]";
    CanaryRelease release = new CanaryRelease(mk, "publication", 0);
    release.prepare(Canary.RELEASE_TEXT, files);
    release.submitAndReturn();
    release.prepare(Canary.PUBLISHED_TEXT, files);
    release.publish(UNIT, ", 'hosted': true");
    mk.storeEach(new CanaryLearning(mk)::bulletin);
    new CanarySteps(mk).attach(UNIT, "draft-report&document=review-report", Canary.DRAFT_FILE);
    return mk;
  }

  /** A review added while under way, which an agency with no part in it must not see. */
  CanaryCase underWay() {
    CanaryCase mk = new CanaryCase(users, "mk-together");
    mk.cast(UNIT, "grace-adeyemi");
    mk.cast(SCRUTINEER, "imran-qureshi");
    mk.cast(NOT_INVOLVED, "colin-west");
    JsonNode added =
        mk.post(
            UNIT,
            mk.api() + "/under-way",
            "{'type': 'child-rapid-review', 'agency': 'mkuh', 'received': '%s', 'ownReference': '$REVIEW_UNDER_WAY',"
                + " 'facts': {'subject': 'child', 'subject-name': 'Kieran Maddox'}}",
            day(-30));
    mk.remember("reference", added.path("reference").asText());
    mk.remember("review", "review-1");
    mk.remember("type", "child-rapid-review");
    return mk;
  }

  /** The demo's learning review passes a recommendation to a group that cannot open the case. */
  CanaryCase handover() {
    CanaryCase stockport = new CanaryCase(users, "stockport");
    String group = "implementation-sub-group";
    String seat =
        "'kind': 'seat', 'agency': 'voluntary-sector', 'body': '" + group + "', 'seat': 'members'";
    stockport.cast(UNIT, "fiona-grant");
    stockport.castAs(Role.MATTER_READER, seat);
    stockport.castAs(CONFLICTED, seat);
    stockport.castFor(OUTSIDER, "voluntary-sector");
    JsonNode found = stockport.post(UNIT, stockport.api() + "/find", "{'text': 'Jordan Fairley'}");
    stockport.remember("reference", found.findValue("reference").asText());
    stockport.remember("review", "review-1");
    stockport.remember("body", group);
    stockport.remember("meeting", stockport.bookMeeting(group, day(7)));
    stockport.onAccess(
        UNIT, "{'do': 'declare-conflict', 'person': '@CONFLICTED', 'reason': '$CONFLICT_REASON'}");

    String recommend =
        "{'do': 'agree-actions', 'review': 'review-1', 'recommends': '$%s', 'how': 'By training.', 'actions': []}";
    CanarySteps steps = new CanarySteps(stockport);
    stockport.onCase(UNIT, recommend, Canary.PASSED_ON);
    steps.complete("discussion");
    steps.complete("findings", "'answer': 'case-summary'");
    steps.complete("findings-reported");
    // made afterwards, so it stays in the case
    stockport.onCase(UNIT, recommend, Canary.RECOMMENDATION);
    steps.buildPack(stockport.meetingUrl() + "/packs");
    return stockport;
  }

  CanaryCase auditOfCaseFiles() {
    return CanaryAudits.ofCaseFiles(users);
  }

  CanaryCase selfAssessment() {
    return CanaryAudits.ofOrganisations(users);
  }

  /** With an endorsing chair, and a {@code seen by} on the referral and the returns. */
  CanaryCase dudley() {
    CanaryCase dudley = new CanaryCase(users, "dudley");
    dudley
        .disclosures()
        .restrict(
            Set.of(GRANTED),
            Canary.NARRATIVE,
            Canary.REPORT_TEXT,
            Canary.REFERRAL_FILE,
            Canary.RETURN,
            Canary.RETURN_CHRONOLOGY,
            Canary.RETURN_FILE,
            Canary.RETURN_CORRECTION,
            Canary.OTHER_RETURN,
            Canary.OTHER_RETURN_FILE);
    dudley.cast(UNIT, "angela-dunn");
    dudley.cast(DECIDER, "farah-aziz");
    dudley.cast(ENDORSER, "robert-okafor");
    dudley.castFor(REFERRER, "hospitals");
    dudley.castFor(RESPONDENT, "housing");
    dudley.castFor(DRAFTER, "probation");
    castRequesters(dudley, "community-health");
    CanarySteps steps = new CanarySteps(dudley);
    steps.refer(
        REFERRER,
        "{'type': 'child-rapid-review', 'agency': 'hospitals', 'facts': {'child-name':"
            + " '$SUBJECT_NAME', 'abuse': 'known', 'died': true}, 'answers': {'why-refer':"
            + " '$NARRATIVE', 'safeguarding-lead': '$NARRATIVE'}}");
    steps.attach(REFERRER, "referral", Canary.REFERRAL_FILE);
    steps.complete("scoping-sent");
    steps.ask("scoping-returned", "housing", RESPONDENT);
    steps.ask("scoping-returned", "probation", DRAFTER);
    steps.recordCall();
    steps.collectReturns("return", "involvement", "west-midlands-police");
    steps.manageAccess();
    // the meeting is earlier than the framework allows without a reason
    steps.callMeeting("rapid-review-meeting", "rapid-review", "$OVERRIDE_REASON");
    steps.attend(
        Map.of("@DECIDER", "health", "marie-lennox", "local-authority", "jo-stanton", "police"));
    steps.decideWithDissent(
        "alternative",
        List.of(
            CanarySteps.vote("@DECIDER", "health", "aye"),
            CanarySteps.vote("marie-lennox", "local-authority", "aye"),
            CanarySteps.vote("jo-stanton", "police", "no")),
        "$OVERRIDE_REASON");
    dudley.onCase(
        ENDORSER,
        "{'do': 'endorse', 'review': 'review-1', 'step': 'independent-chair', 'outcome':"
            + " 'endorses', 'answers': {'comment': '$ENDORSEMENT'}}");
    steps.confirmMinutes();
    steps.agreeActions("mental-health");
    steps.circulate(UNIT, "practice-terms", "review-terms", "rapid-review-meeting");

    steps.editReport();
    steps.finish();
    return dudley;
  }

  /** With a long referral form that has a {@code seen by}, and personal facts besides the name. */
  CanaryCase stockport() {
    CanaryCase stockport = new CanaryCase(users, "stockport");
    stockport.disclosures().restrict(Set.of(GRANTED), Canary.NARRATIVE, Canary.REFERRAL_FILE);
    stockport.cast(UNIT, "fiona-grant");
    stockport.cast(DECIDER, "paul-ashdown");
    stockport.cast(ENDORSER, "judith-mayer");
    stockport.castFor(REFERRER, "youth-offending");
    stockport.castFor(RESPONDENT, "housing");
    stockport.castFor(DRAFTER, "probation");
    castRequesters(stockport, "voluntary-sector");
    CanarySteps steps = new CanarySteps(stockport);
    steps.refer(
        REFERRER,
        "{'type': 'case-referral', 'agency': 'youth-offending', 'facts': {'scr-likely': true,"
            + " 'address': '$SUBJECT_ADDRESS', 'current-location': '$OTHER_FACT'}, 'answers':"
            + " {'child-name': '$SUBJECT_NAME', 'reason': '$NARRATIVE', 'safeguarding-lead':"
            + " '$NARRATIVE', 'significant-learning': '$NARRATIVE',"
            + " 'summary': '$NARRATIVE', 'ofsted-told': true, 'incident-kind': 'death',"
            + " 'ethnic-group': %1$s, 'immigration-status': %1$s, 'family': [{'name': '$NARRATIVE',"
            + " 'born': %1$s, 'relationship': 'Mother', 'address': '$NARRATIVE'}]}}",
        "{'notKnown': true}");
    steps.attach(REFERRER, "referral", Canary.REFERRAL_FILE);
    steps.complete("circulated");
    steps.complete("agency-reports-asked");
    steps.ask("agency-reports", "housing", RESPONDENT);
    steps.ask("agency-reports", "probation", DRAFTER);
    steps.collectReturns("report", "what-is-known", "police-service");
    steps.manageAccess();
    steps.callMeeting("learning-and-improvement-panel", "panel-decision", NO_SECRET);
    steps.attend(Map.of("@DECIDER", "social-care", "alan-dixon", "police"));
    steps.decide("other-form", Map.of(), NO_SECRET);
    steps.confirmMinutes();
    steps.agreeActions("health-services");
    steps.finish();
    return stockport;
  }

  /** With declarations that come first, and a disagreement that is escalated and settled. */
  CanaryCase kent() {
    CanaryCase kent = new CanaryCase(users, "kent");
    kent.cast(UNIT, "diane-whitlock");
    kent.cast(SCRUTINEER, "imran-qureshi");
    kent.cast(DECIDER, "amara-cole");
    kent.cast(UNDECLARED, "gareth-pugh");
    kent.cast(ARBITER, "steven-barnes");
    kent.castFor(REFERRER, "county-council");
    kent.castFor(RESPONDENT, "hospitals");
    kent.castFor(DRAFTER, "probation");
    kent.castFor(NOT_INVOLVED, "education");
    castRequesters(kent, "district-councils");
    CanarySteps steps = new CanarySteps(kent);
    steps.refer(REFERRER, KENT_REFERRAL);
    steps.addSubject();
    steps.complete("national-notification");
    steps.complete("summaries-requested");
    steps.ask("agency-summaries", "hospitals", RESPONDENT);
    steps.ask("agency-summaries", "probation", DRAFTER);
    steps.ask("agency-summaries", "education", NOT_INVOLVED);
    declare(kent, REFERRER, RESPONDENT, DRAFTER, NOT_INVOLVED);
    steps.attach(REFERRER, "referral", Canary.REFERRAL_FILE);
    steps.collectReturns("summary", "involvement", "kent-police");
    steps.manageAccess();
    steps.complete("collated", "'answers': {'information-refused': false}");
    steps.complete(
        "papers-sent",
        "'answers': {'referral-in-pack': true, 'notification-in-pack': true, 'returns-in-pack': true}");
    steps.callMeeting("rapid-review-group", "decision", NO_SECRET);
    declare(kent, GRANTED, DECIDER);
    steps.attend(Map.of("@DECIDER", "local-authority", "hannah-frost", "police"));
    kent.onMeeting(
        UNIT,
        "{'do': 'disagree-on-item', 'item': '%s', 'reason': '$DISAGREEMENT', 'votes': [%s, %s]}",
        kent.id("item"),
        CanarySteps.vote("@DECIDER", "local-authority", "aye"),
        CanarySteps.vote("hannah-frost", "police", "no"));
    declare(kent, ARBITER);
    kent.onCase(
        ARBITER,
        "{'do': 'settle-disagreement', 'review': 'review-1', 'step': 'decision', 'option': 'none',"
            + " 'answers': %s}",
        kent.answers("decision", "none", Canary.SETTLEMENT));
    steps.confirmMinutes();
    steps.agreeActions("youth-justice");
    steps.finish();
    return kent;
  }

  /**
   * A case that never reaches the deciding body and is set aside. The respondent has a seat on that
   * body, and must see no more than any agency that was asked.
   */
  CanaryCase kentBeforeThePanel() {
    CanaryCase kent = new CanaryCase(users, "kent");
    kent.cast(UNIT, "diane-whitlock");
    kent.cast(RESPONDENT, "rachel-tan");
    kent.cast(DRAFTER, "hannah-frost");
    // closing the case ends the unanswered request, and with it the sight of the family
    kent.disclosures().restrict(Set.of(DRAFTER), Canary.RELATIVE_NAME);
    CanarySteps steps = new CanarySteps(kent);
    steps.refer(UNIT, KENT_REFERRAL);
    steps.complete("summaries-requested");
    steps.ask("agency-summaries", "icb", RESPONDENT);
    steps.ask("agency-summaries", "kent-police", DRAFTER);
    declare(kent, RESPONDENT, DRAFTER);
    steps.collectReturns("summary", "involvement", "mental-health");
    kent.get(DRAFTER, steps.returnUrl(DRAFTER));
    kent.onCase(UNIT, "{'do': 'set-aside', 'reason': '$SET_ASIDE_REASON'}");
    return kent;
  }

  private static void declare(CanaryCase kent, Role... roles) {
    for (Role role : roles) {
      kent.onAccess(
          role,
          "{'do': 'declare', 'person': '@%s', 'declarations': ['no-conflict', 'confidentiality']}",
          role);
    }
  }

  /** A new partnership on the national core, which says nothing about who sees what. */
  CanaryCase fromTemplate() {
    CanaryCase opened = new CanaryCase(users, openPartnership());
    opened.cast(UNIT, FOUNDER_ID);
    opened.cast(OPERATOR, OPERATOR_ID);
    opened.castAs(
        SCRUTINEER, "'kind': 'post', 'agency': 'council', 'post': 'independent-scrutineer'");
    opened.castAs(
        DECIDER,
        "'kind': 'seat', 'agency': 'care-board', 'body': 'safeguarding-partners', 'seat': 'health'");
    opened.castFor(REFERRER, "police-force");
    opened.castFor(RESPONDENT, "hospitals");
    opened.castFor(DRAFTER, "education");
    castRequesters(opened, "care-board");
    CanarySteps steps = new CanarySteps(opened);
    steps.refer(REFERRER, TEMPLATE_REFERRAL, "police-force");
    steps.attach(REFERRER, "referral", Canary.REFERRAL_FILE);
    steps.complete("panel-notified");
    steps.ask("agency-facts", "hospitals", RESPONDENT);
    steps.ask("agency-facts", "education", DRAFTER);
    steps.collectReturns("given", "what-is-known", "council");
    steps.manageAccess();
    steps.callMeeting("safeguarding-partners", "decision", NO_SECRET);
    steps.attend(Map.of("@DECIDER", "health"));
    steps.decide("none", Map.of(), NO_SECRET);
    steps.confirmMinutes();
    steps.scrutinise();
    steps.agreeActions("council");
    opened.storeEach(steps::returnReport, steps::audit, steps::auditJointly);
    steps.finish();
    JsonNode draft = opened.post(UNIT, opened.api() + "/drafts", "{}");
    opened.remember("draft", draft.at("/draft/draft").asText());
    return opened;
  }

  /**
   * Two reviews in one partnership. One has a reviewer who replaced another; the reviewers of the
   * second review must see nothing of the first, and its own reviewer only the referral of a later
   * review in the same case.
   */
  CanaryCase withReviewers() {
    String partnership = openPartnership();
    CanaryCase other = new CanaryCase(users, partnership);
    other.cast(UNIT, FOUNDER_ID);
    other.castAs(
        DECIDER,
        "'kind': 'seat', 'agency': 'care-board', 'body': 'safeguarding-partners', 'seat': 'health'");
    List<Role> reviewers = List.of(Role.AUTHOR, Role.REPLACED_AUTHOR, Role.OTHER_AUTHOR);
    reviewers.forEach(other::castWithoutAppointment);
    decideOnReview(other);
    appointReviewer(other, Role.OTHER_AUTHOR);
    appointReviewer(other, Role.REPLACED_AUTHOR);

    CanaryCase subject = new CanaryCase(users, partnership);
    other.roles().forEach(role -> subject.castAsIn(other, role));
    subject.castFor(Role.FAMILY_CONTACT, "hospitals");
    decideOnReview(subject);
    onCommission(
        subject,
        UNIT,
        "'do': 'remove-reviewer', 'appointment': '%s', 'reason': '$REVIEWER_REMOVAL_REASON'",
        appointReviewer(subject, Role.REPLACED_AUTHOR).at("/reviewers/0/appointment").asText());
    appointReviewer(subject, Role.AUTHOR);
    onCommission(
        subject,
        UNIT,
        "'do': 'record-cost', 'kind': 'invoice', 'amount': '90', 'description': '$COST'");
    JsonNode asked =
        onCommission(subject, UNIT, "'do': 'ask-reviewer', 'text': '$REQUEST_TO_REVIEWER'");
    onCommission(
        subject,
        Role.AUTHOR,
        "'do': 'reply-as-reviewer', 'request': %s, 'text': '$REVIEWER_REPLY'",
        asked.at("/requests/0/asked/place").asText());
    new CanarySteps(subject)
        .circulate(Role.AUTHOR, "draft-report", "review-report", "safeguarding-partners");
    new CanarySteps(subject).propose(Role.AUTHOR, "hospitals");
    subject.onCase(UNIT, "{'do': 'name-family-contact', 'person': '@FAMILY_CONTACT'}");
    subject.onCase(
        Role.FAMILY_CONTACT,
        "{'do': 'record-contact', 'review': 'review-1', 'step': 'family-invited', 'member': 'relative-1', 'outcome': 'done', 'note': '$CONTACT_STEP_NOTE', 'publicationView': '$PUBLICATION_VIEW'}");
    new CanarySteps(subject).pauseContact();
    subject.onCase(UNIT, "{'do': 'resume-contact'}");
    openOtherReview(subject);
    subject.remember("review", "review-2");
    return subject;
  }

  /** Its referral belongs to the case, but what it records is for its own readers. */
  private static void openOtherReview(CanaryCase subject) {
    subject.onCase(
        UNIT,
        "{'do': 'open-review', 'type': 'death-notice', 'agency': 'police-force', 'facts':"
            + " {'looked-after': true}, 'answers': {'what-happened': '$OTHER_REVIEW_NARRATIVE'}}");
    subject.onCase(
        UNIT,
        "{'do': 'agree-actions', 'review': 'review-2', 'recommends':"
            + " '$OTHER_REVIEW_RECOMMENDATION', 'actions': []}");
  }

  private static void decideOnReview(CanaryCase subject) {
    CanarySteps steps = new CanarySteps(subject);
    steps.refer(UNIT, TEMPLATE_REFERRAL, "council");
    steps.complete("panel-notified");
    steps.callMeeting("safeguarding-partners", "decision", NO_SECRET);
    steps.attend(Map.of("@DECIDER", "health"));
    steps.decide("local-review", Map.of(), NO_SECRET);
  }

  private static JsonNode appointReviewer(CanaryCase subject, Role role) {
    JsonNode candidates =
        onCommission(
                subject,
                UNIT,
                "'do': 'record-candidate', 'name': 'Test reviewer', 'address': '@%s@example.org', 'quote': '5000', 'notes': '$CANDIDATE'",
                role)
            .path("candidates");
    return onCommission(
        subject,
        DECIDER,
        "'do': 'appoint-reviewer', 'candidate': %s, 'reason': '$REASON_FOR_CHOICE'",
        candidates.path(candidates.size() - 1).path("place").asText());
  }

  private static JsonNode onCommission(
      CanaryCase subject, Role role, String fields, Object... values) {
    return subject
        .post(
            role,
            subject.caseUrl() + "/commission",
            "{'review': 'review-1', " + fields + "}",
            values)
        .at("/reviews/0");
  }

  /** Four schools under one agency. An officer of that agency represents none of them. */
  CanaryCase schools() {
    CanaryCase schools = new CanaryCase(users, openPartnership());
    schools.cast(UNIT, FOUNDER_ID);
    String referring = addSchool(schools, "Ashby Primary School");
    String responding = addSchool(schools, "Millbrook Primary School");
    String drafting = addSchool(schools, "Northfield Academy");
    schools.castFor(REFERRER, referring);
    schools.castFor(RESPONDENT, responding);
    schools.castFor(DRAFTER, drafting);
    schools.castFor(OUTSIDER, "education");
    CanarySteps steps = new CanarySteps(schools);
    steps.refer(REFERRER, TEMPLATE_REFERRAL, referring);
    steps.attach(REFERRER, "referral", Canary.REFERRAL_FILE);
    steps.complete("panel-notified");
    steps.ask("agency-facts", responding, RESPONDENT);
    steps.ask("agency-facts", drafting, DRAFTER);
    steps.collectReturns("given", "what-is-known", addSchool(schools, "Riverside School"));
    return schools;
  }

  private static String addSchool(CanaryCase subject, String name) {
    String school = "{'do': 'add-organisation', 'agency': 'education', 'name': '%s'}";
    return subject
        .post(UNIT, subject.api() + "/organisations/entries", school, name)
        .path("id")
        .asText();
  }

  /**
   * A sandbox whose policy has the rules that no bundled framework has: blind steps, a manager who
   * agrees to a return first, extensions, and a body that answers access requests.
   */
  CanaryCase sandbox() {
    String real = openPartnership();
    CanaryCase sandbox = new CanaryCase(users, openSandbox(real));
    sandbox.isSandboxOf(real);
    sandbox.cast(UNIT, "business-manager");
    sandbox.cast(DECIDER, "first-reader");
    sandbox.cast(BLIND_READER, "second-reader");
    sandbox.cast(ACCESS_APPROVER, "safeguarding-partners-health");
    sandbox.cast(ARBITER, "arbiter");
    sandbox.cast(DRAFTER, "school-lead");
    sandbox.cast(MANAGER, "school-head");
    sandbox.cast(OUTSIDER, "ward-sister");
    CanarySteps steps = new CanarySteps(sandbox);
    steps.refer(UNIT, TEMPLATE_REFERRAL, "council");
    steps.attach(UNIT, "referral", Canary.REFERRAL_FILE);
    steps.complete("panel-notified");
    steps.ask("agency-facts", "education", DRAFTER);
    sandbox.onAccess(DRAFTER, "{'do': 'take-part', 'agency': 'education', 'person': '@MANAGER'}");
    steps.saveDraft("what-is-known");
    steps.onReturn(
        DRAFTER,
        "{'do': 'ask-for-word', 'manager': '@MANAGER', 'answer': 'given', 'seen': {'what-is-known': 1}}");
    sandbox.post(
        MANAGER,
        steps.returnUrl(DRAFTER),
        "{'do': 'hand-back-return', 'reason': '$MANAGER_COMMENT'}");
    steps.requestAccess(OUTSIDER, Canary.REFUSED_REQUEST_REASON);
    sandbox.onAccess(
        ACCESS_APPROVER,
        "{'do': 'agree-access', 'person': '@OUTSIDER', 'answer': 'refuse', 'reason':"
            + " '$ACCESS_REFUSAL_REASON'}");
    sandbox.onCase(
        UNIT,
        "{'do': 'extend', 'review': 'review-1', 'step': 'papers-ready', 'rule': 'NA-C-10',"
            + " 'until': '%s', 'reason': '$EXTENSION_REASON'}",
        day(40));
    sandbox.onCase(
        ACCESS_APPROVER,
        "{'do': 'agree', 'review': 'review-1', 'step': 'decision', 'act': 'extend', 'to': 'NA-C-12',"
            + " 'until': '%s', 'reason': '$MEMBER_AGREEMENT'}",
        day(60));
    String onDecision = "'review': 'review-1', 'step': 'decision'";
    sandbox.onCase(
        ACCESS_APPROVER, "{'do': 'raise-disagreement', %s, 'reason': '$DISAGREEMENT'}", onDecision);
    sandbox.onCase(
        DECIDER,
        "{'do': 'escalate-disagreement', %s, 'rung': 2, 'reason': '$ESCALATION'}",
        onDecision);
    sandbox.onCase(
        DECIDER,
        "{'do': 'decide', 'review': 'review-1', 'step': 'first-view', 'option': 'not-sound',"
            + " 'answers': {'first-reasons': '$BLIND_DECISION'}}");
    sandbox.onCase(
        UNIT,
        "{'do': 'agree-actions', 'review': 'review-1', 'step': 'first-view', 'recommends':"
            + " '$BLIND_RECOMMENDATION', 'actions': [{'measure': 'An audit.', 'what': '$BLIND_ACTION', 'agency':"
            + " 'police-force', 'by': '%s'}]}",
        day(30));
    openOtherReview(sandbox);
    publishAndWithdraw(sandbox);
    sandbox.remember("review", "review-2");
    sandbox.remember("step", "second-view");
    sandbox.remember("action", "1");
    sandbox.remember("entry", sandbox.entryWith(Canary.BLIND_DECISION).path("place").asText());
    sandbox.remember("decision entry", sandbox.ids("entry").get(1));
    steps.buildPack(sandbox.caseUrl() + "/reviews/review-1/packs");
    return sandbox;
  }

  private static void publishAndWithdraw(CanaryCase subject) {
    subject.remember("publishing step", "bulletin");
    CanaryRelease release = new CanaryRelease(subject, "bulletin", 0);
    release.prepare(Canary.RELEASE_TEXT, "");
    release.submitAndReturn();
    String word = subject.disclosures().word(Canary.RELEASE_TEXT);
    release.publish(UNIT, ", 'address': 'https://www.example.org/" + word + "'");
    release.withdraw();
  }

  private static void castRequesters(CanaryCase subject, String agency) {
    subject.castFor(GRANTED, agency);
    subject.castFor(OUTSIDER, agency);
  }

  /** Opens a partnership from the template, and invites this person to be its first user. */
  static JsonNode openPartnership(CrawlUser operator, String name, String person) {
    String body =
        "{'name': '%s %s', 'region': 'england-and-wales', 'template': 'children', 'person': '%s',"
            + " 'agency': 'council', 'post': 'business-manager'}";
    return operator.post(
        "/api/operator/partnerships", body.formatted(name, UUID.randomUUID(), person));
  }

  private String openPartnership() {
    JsonNode opened = openPartnership(users.signedIn(OPERATOR_ID), "Canary", "Jo Hartley");
    String join = "{'link': '" + opened.path("link").asText() + "'}";
    return users.signedIn(FOUNDER_ID).post("/api/join", join).path("partnership").asText();
  }

  private String openSandbox(String partnership) {
    CrawlUser founder = users.signedIn(FOUNDER_ID);
    String api = "/api/partnerships/" + partnership;
    JsonNode begun = founder.post(api + "/drafts", "{}");
    String draft = begun.at("/draft/draft").asText();
    TenantTestData.write(
        founder, api + "/drafts/" + draft + "/text", withMoreRules(begun.path("text").asText()), 1);
    return founder.post(api + "/sandbox", "{'draft': '" + draft + "'}").path("sandbox").asText();
  }

  private static String withMoreRules(String template) {
    String blindStep =
        """
        THIS-view:
          decision: What the THIS reader finds
          who: THIS-reader
          blind to: OTHER-view
          rule: NA-C-10
          options: { sound: Practice was sound, not-sound: Practice fell short }
          if they disagree: not set
          set by case: No day is set.
          asks: { THIS-reasons: { name: Reasons, takes: text } }
        """;
    String steps =
        blindStep.replace("THIS", "first").replace("OTHER", "second")
            + blindStep.replace("THIS", "second").replace("OTHER", "first")
            + """
            bulletin:
              duty: Bulletin published
              who: business-manager
              rule: NA-C-10
              publishes: { as: bulletin }
              set by case: No day is set.
            papers-ready:
              duty: Papers ready
              who: business-manager
              rule: NA-C-10
              within: 10 days
              of: referral
              extension: { by: business-manager, rule: NA-C-10 }
            agency-facts:
              a manager agrees first: yes
            """;
    String posts =
        """
        access: { rule: NA-C-10, answered by: [safeguarding-partners] }
        ladders:
          upwards: { name: Escalation, rule: NA-C-10, rungs: [{ who: first-reader }, { who: arbiter }] }
        posts:
          arbiter: { name: Arbiter }
          first-reader: { name: First reader }
          second-reader: { name: Second reader }
          school-lead: { name: Safeguarding lead, agency: education }
          school-head: { name: Head teacher, agency: education }
          ward-sister: { name: Ward sister, agency: hospitals }
        """;
    String limit = "            within: 15 working days\n";
    String deathFacts = "died, looked-after, care-leaver]\n      asks:\n";
    return template
        .replace("if they disagree: not set", "if they disagree: upwards")
        .replace("\nposts:\n", "\n" + posts)
        .replace("      agency-facts:\n", steps.indent(6))
        .replace(
            limit, limit + "extension: { by: safeguarding-partners, rule: NA-C-12 }".indent(12))
        .replace(
            deathFacts,
            deathFacts + "circumstances: { name: Circumstances, takes: text }".indent(8));
  }
}
