package org.candour.engine.cases;

import java.util.List;
import org.candour.domain.pathway.ReportTemplate;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.Assessment;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.ReviewStatus;

/**
 * The visibility rules that validation needs. They are passed in, because they depend on this
 * package to assess a case.
 */
public interface Readership {
  /** Returns whether a person is a full reader of the case. */
  boolean readsCase(CaseFile caseFile, Assessment assessment, PersonId person);

  /** Returns who may sign off a review's report. */
  List<PersonId> reportSigners(
      CaseFile caseFile, Assessment assessment, ReviewStatus review, ReportTemplate template);

  /** Returns to whom the sign-off of a review's report may be redirected. */
  List<PersonId> reportStandIns(
      CaseFile caseFile, Assessment assessment, ReviewStatus review, ReportTemplate template);

  /** Returns who is asked to comment on a review's report. */
  List<PersonId> reportCommenters(
      CaseFile caseFile, Assessment assessment, ReviewStatus review, ReportTemplate template);

  /** Returns whether a person has access to the case and has yet to make its declarations. */
  boolean mustDeclare(CaseFile caseFile, Assessment assessment, PersonId person);

  /** Whether they are one of an agency's contacts for the case, or stand in until it has one. */
  boolean answersFor(CaseFile caseFile, Assessment assessment, PersonId person, String agency);

  /** Whether they are in the case only as the family's lead contact, and so act for no agency. */
  boolean onlyLeadsContact(CaseFile caseFile, Assessment assessment, PersonId person);
}
