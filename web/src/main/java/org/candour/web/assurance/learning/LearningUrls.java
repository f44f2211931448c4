package org.candour.web.assurance.learning;

import java.util.ArrayList;
import java.util.List;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.PrimaryRole;
import org.candour.domain.pathway.ReviewType;
import org.candour.engine.learning.Course;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Link;
import org.candour.web.common.Urls;

/** The URLs of the learning pages. */
public final class LearningUrls {
  private LearningUrls() {}

  static String library(Caller caller) {
    return Urls.inPartnership(caller, "learning");
  }

  static String theme(Caller caller, String theme) {
    return library(caller) + "?theme=" + Urls.encode(theme);
  }

  static String shared(Caller caller) {
    return library(caller) + "/shared";
  }

  /** Returns the page of a bulletin or learning event. */
  public static String shared(Caller caller, String id) {
    return shared(caller) + Urls.of(id);
  }

  static String tab(Caller caller, String reference) {
    return CaseHeader.url(caller, reference) + "/actions";
  }

  /** Returns one of a case's learning forms. An empty item is left out. */
  static String form(Caller caller, String reference, String review, String form, String item) {
    return CaseHeader.url(caller, reference)
        + "/learning?form="
        + form
        + "&review="
        + Urls.encode(review)
        + (item.isEmpty() ? "" : "&item=" + Urls.encode(item));
  }

  /** Returns the form for a new finding that leads back to the audit's report. */
  public static String findingForAuditReport(Caller caller, String reference, String review) {
    return form(caller, reference, review, FindingForm.FROM_REPORT, "");
  }

  static String participantImport(Caller caller, String reference, String review) {
    return CaseHeader.url(caller, reference) + Urls.of("reviews", review, "participants", "import");
  }

  /** Returns the sections of the partnership's Learning pages. */
  static List<Link> sections(Caller caller, boolean atLibrary) {
    List<Link> links =
        new ArrayList<>(
            List.of(
                new Link("Findings", library(caller), atLibrary),
                new Link("Bulletins and events", shared(caller), !atLibrary)));
    if (caller.role() != PrimaryRole.AGENCY_CONTACT) {
      caller.framework().matterTypes().stream()
          .filter(Course::isCourse)
          .forEach(
              type ->
                  links.add(
                      Link.to(type.matter().orElseThrow().register(), register(caller, type))));
    }
    return links;
  }

  static String register(Caller caller, ReviewType type) {
    return Urls.inPartnership(caller, "business", type.id());
  }
}
