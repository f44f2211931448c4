package org.candour.api.cases.family;

import java.util.List;
import org.candour.api.cases.FactResponse;
import org.candour.api.cases.SubjectResponse;
import org.candour.api.common.json.JsonResponse;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.Genogram;
import org.candour.domain.form.Field;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;

/** The family and household of a case's subject, as far as the caller may see them. */
public record FamilyResponse(
    Member subject, List<Member> relatives, List<Omission> notDrawn, List<SubjectResponse> subjects)
    implements JsonResponse {
  /**
   * One person.
   *
   * @param relationship their relationship to the subject, as text
   */
  public record Member(
      String member, String name, String relationship, List<FactResponse> details) {}

  /** A person or relationship that the genogram does not show. */
  public record Omission(String member, String reason) {}

  static FamilyResponse of(CaseView view) {
    Family family = view.family();
    return new FamilyResponse(
        member(family, family.subject()),
        family.relatives().stream().map(relative -> member(family, relative)).toList(),
        Genogram.of(view).map(Genogram::omissions).orElse(List.of()).stream()
            .map(omission -> new Omission(omission.member().id(), omission.reason()))
            .toList(),
        SubjectResponse.all(view));
  }

  private static Member member(Family family, FamilyMember member) {
    List<Field> fields =
        member.isSubject() ? FamilyFields.ofRelative(List.of()) : family.fieldsOf(member.id());
    return new Member(
        member.id(),
        member.displayName(),
        family.relationshipToFirst(member),
        FactResponse.answered(fields, member.details()));
  }
}
