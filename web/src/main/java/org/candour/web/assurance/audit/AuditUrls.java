package org.candour.web.assurance.audit;

import org.candour.application.assurance.audit.AuditView;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Urls;

/** The URLs of an audit's pages. */
public record AuditUrls(String base) {
  static final String NEW = "new";

  static AuditUrls of(AuditView view) {
    return new AuditUrls(CaseHeader.url(view.caseView()) + "/audit");
  }

  public String questions() {
    return base + "/questions";
  }

  public String newSubject() {
    return subject(NEW);
  }

  public String subject(String id) {
    return base + Urls.of("subjects", id);
  }

  public String form(String agency, String subject) {
    return base + Urls.of("forms", agency, subject);
  }

  String moderation(String agency) {
    return base + Urls.of("moderation", agency);
  }

  String answers(String question) {
    return base + "/answers?question=" + Urls.encode(question);
  }

  public String report() {
    return base + "/report";
  }

  public String concerns() {
    return base + "/concerns";
  }

  public String spreadsheet() {
    return base + "/spreadsheet";
  }
}
