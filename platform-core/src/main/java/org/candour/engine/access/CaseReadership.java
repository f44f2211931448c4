package org.candour.engine.access;

import java.util.Collections;
import java.util.List;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.cases.Readership;

/** Answers the validators' questions about who can read a case. */
public final class CaseReadership implements Readership {
  @Override
  public boolean readsCase(CaseFile caseFile, Assessment assessment, PersonId person) {
    return new CaseVisibilityFilter(caseFile, assessment, person).reads(ReviewType.OF_CASE);
  }

  @Override
  public List<PersonId> reportSigners(
      CaseFile caseFile, Assessment assessment, ReviewStatus review, ReportTemplate template) {
    return new ReportSigners(caseFile, assessment, review, template).all();
  }

  @Override
  public List<PersonId> reportStandIns(
      CaseFile caseFile, Assessment assessment, ReviewStatus review, ReportTemplate template) {
    return new ReportSigners(caseFile, assessment, review, template).standIns();
  }

  @Override
  public List<PersonId> reportCommenters(
      CaseFile caseFile, Assessment assessment, ReviewStatus review, ReportTemplate template) {
    return new ReportSigners(caseFile, assessment, review, template).commenters();
  }

  @Override
  public boolean mustDeclare(CaseFile caseFile, Assessment assessment, PersonId person) {
    return !OutstandingDeclarations.by(person, caseFile, assessment).isEmpty()
        && new AccessRules(caseFile, assessment).of(person).open();
  }

  @Override
  public boolean answersFor(
      CaseFile caseFile, Assessment assessment, PersonId person, String agency) {
    AccessRules rules = new AccessRules(caseFile, assessment);
    return !Collections.disjoint(
        rules.parties().answeringFor(agency, person), rules.profile(person).parties());
  }

  @Override
  public boolean onlyLeadsContact(CaseFile caseFile, Assessment assessment, PersonId person) {
    return new AccessRules(caseFile, assessment).onlyLeadsContact(person);
  }
}
