package org.candour.deploy.crawl;

/** Fills an audit of case files and a self-assessment with canary words. */
final class CanaryAudits {
  private static final String QUESTIONS =
      "{'do': 'set-audit-questions', 'grades': ['Good', 'Poor'], 'questions': [{'id': '%s', 'text': '$AUDIT_QUESTION', 'kind': 'graded'}]}";
  private static final String FORM =
      "{'do': '%s', 'agency': '%s', 'subject': '%s', 'namesChecked': true, 'answers': [{'question': '%s', 'answer': 'Good', 'evidence': '%s'}]}";

  private CanaryAudits() {}

  static CanaryCase ofCaseFiles(DemoUsers users) {
    CanaryCase audit = new CanaryCase(users, "stockport");
    audit.cast(Role.UNIT, "fiona-grant");
    audit.castFor(Role.RESPONDENT, "housing");
    audit.castFor(Role.DRAFTER, "probation");
    audit.castAs(
        Role.MATTER_READER,
        "'kind': 'seat', 'agency': 'voluntary-sector', 'body': 'audit-and-monitoring', 'seat': 'members'");
    open(
        audit,
        "multi-agency-audit",
        "'chosen-for': 'sample', 'scope': 'A few words.', 'timescale': 'A year.', 'deadline'");
    String entries = audit.caseUrl() + "/audit/entries";
    audit.post(Role.UNIT, entries, QUESTIONS, "overall");
    audit.post(Role.UNIT, entries, "{'do': 'record-audit-subject', 'name': '$AUDIT_SUBJECT'}");
    audit.post(
        Role.UNIT, entries, "{'do': 'record-audit-subject', 'name': '$AUDIT_SUBJECT_REMOVED'}");
    audit.post(Role.UNIT, entries, "{'do': 'remove-audit-subject', 'subject': 'subject-2'}");
    audit.remember("audit subject", "subject-1");
    send(audit, "returns", "housing", "probation");
    audit.post(
        Role.DRAFTER,
        entries,
        FORM,
        "save-audit-form",
        "probation",
        "subject-1",
        "overall",
        "$AUDIT_DRAFT");
    audit.post(
        Role.RESPONDENT,
        entries,
        FORM,
        "send-audit-form",
        "housing",
        "subject-1",
        "overall",
        "$AUDIT_ANSWER");
    String concern =
        audit
            .post(
                Role.RESPONDENT,
                entries,
                "{'do': 'raise-audit-concern', 'agency': 'housing', 'subject': 'subject-1', 'text': '$AUDIT_CONCERN'}")
            .at("/concerns/0/concern")
            .asText();
    audit.post(
        Role.UNIT,
        entries,
        "{'do': 'update-audit-concern', 'concern': %s, 'action': '$AUDIT_CONCERN_ACTION'}",
        concern);
    audit.post(
        Role.UNIT,
        audit.caseUrl() + "/audit/report/sections/analysis",
        "{'text': '$AUDIT_REPORT_TEXT'}");
    return audit;
  }

  static CanaryCase ofOrganisations(DemoUsers users) {
    CanaryCase audit = new CanaryCase(users, "mk-together");
    audit.cast(Role.UNIT, "grace-adeyemi");
    audit.cast(Role.RESPONDENT, "nina-calloway");
    audit.cast(Role.DRAFTER, "sunil-mehra");
    open(audit, "section-11-audit", "'assessments-due'");
    String entries = audit.caseUrl() + "/audit/entries";
    audit.post(Role.UNIT, entries, QUESTIONS, "training");
    audit.remember("audit subject", "self");
    send(audit, "self-assessments", "org-1", "org-2");
    audit.post(
        Role.DRAFTER,
        entries,
        FORM,
        "save-audit-form",
        "org-2",
        "self",
        "training",
        "$AUDIT_DRAFT");
    audit.post(
        Role.RESPONDENT,
        entries,
        FORM,
        "send-audit-form",
        "org-1",
        "self",
        "training",
        "$AUDIT_ANSWER");
    audit.post(
        Role.UNIT,
        entries,
        "{'do': 'moderate-audit-form', 'agency': 'org-1', 'answers': [{'question': 'training', 'answer': 'Poor', 'evidence': '$AUDIT_MODERATION'}]}");
    return audit;
  }

  /** The answers end with the name of the deadline. */
  private static void open(CanaryCase audit, String register, String answers) {
    audit.remember(
        "reference",
        audit
            .post(
                Role.UNIT,
                audit.api() + "/matters/" + register,
                "{'answers': {'title': 'An audit', %s: '%s'}}",
                answers,
                CanaryCase.day(30))
            .path("reference")
            .asText());
    audit.remember("review", "review-1");
  }

  private static void send(CanaryCase audit, String step, String first, String second) {
    audit.post(
        Role.UNIT,
        audit.caseUrl() + "/reviews/review-1/steps/" + step + "/requests",
        "{'do': 'request-returns', 'agencies': ['%s', '%s']}",
        first,
        second);
    audit.remember("agency", first);
    audit.remember("agency", second);
  }
}
