package org.candour.web.cases.family;

import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.CaseChronology;
import org.candour.application.cases.family.FamilyPermissions;
import org.candour.application.cases.family.Genogram;
import org.candour.engine.family.Family;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.SearchOffer;
import org.candour.web.common.SafeHtml;
import org.candour.web.common.form.AnswerLine;

/**
 * View model of the Family and chronology tab, and of the family as a list.
 *
 * @param addUrl the URL for adding a person; empty if the user cannot change the family
 * @param genogram the genogram; none if no relative is recorded
 * @param genogramWidth its width in pixels, by which the page makes room for it
 * @param omissions the people whom the genogram does not show, each with the reason
 * @param chronology the merged chronology; none if it has no events
 * @param noChronology why there are no events; empty if the policy asks for no chronology
 * @param contactSummary the contact that is owed; empty if the user does not handle it
 */
public record FamilyPage(
    CaseHeader head,
    String url,
    String addUrl,
    List<Subject> subjects,
    List<FamilyMemberView> relatives,
    List<SafeHtml> genogram,
    int genogramWidth,
    List<AnswerLine> omissions,
    List<ChronologySection> chronology,
    String noChronology,
    String contactSummary,
    List<SearchOffer> searchOffers) {

  /** A subject, with what the heading calls them. */
  public record Subject(String name, FamilyMemberView person) {}

  /** Returns the relatives who have a warning. */
  public List<FamilyMemberView> warned() {
    return relatives.stream()
        .filter(person -> person.doNotContact() || person.safetyWarning() || person.suspect())
        .toList();
  }

  static FamilyPage of(CaseView view, ChronologyFilter filter, String contactSummary) {
    Family family = view.family();
    Optional<Genogram> genogram = Genogram.of(view);
    CaseChronology chronology = CaseChronology.of(view);
    return new FamilyPage(
        CaseHeader.of(view, "/family"),
        url(view),
        addUrl(view),
        family.subjects().stream()
            .map(
                subject ->
                    new Subject(
                        family.hasSeveralSubjects()
                            ? family.distinctName(subject)
                            : subject.firstName().orElse("the subject"),
                        FamilyMemberView.of(view, subject)))
            .toList(),
        family.householdFirst().stream()
            .map(relative -> FamilyMemberView.of(view, relative))
            .toList(),
        genogram.stream().map(found -> new SafeHtml(found.drawing().toSvg())).toList(),
        genogram.map(found -> found.drawing().width()).orElse(0),
        genogram.stream()
            .flatMap(found -> found.omissions().stream())
            .map(
                omission ->
                    new AnswerLine(
                        family.nameWithRelationship(omission.member()), omission.reason()))
            .toList(),
        chronology.events().isEmpty()
            ? List.of()
            : List.of(ChronologySection.of(chronology, family, CaseHeader.url(view), filter)),
        whyEmpty(chronology),
        contactSummary,
        SearchOffer.in(view));
  }

  private static String whyEmpty(CaseChronology chronology) {
    if (!chronology.askedFor() || !chronology.events().isEmpty()) {
      return "";
    }
    return chronology.complete()
        ? "No agency has sent a chronology yet. Events will appear here as returns are received."
        : "There are no chronologies that you can see.";
  }

  static String url(CaseView view) {
    return CaseHeader.url(view) + "/family";
  }

  static String addUrl(CaseView view) {
    return FamilyPermissions.canChange(view) ? url(view) + "/add" : "";
  }
}
