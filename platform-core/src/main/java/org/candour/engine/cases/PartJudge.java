package org.candour.engine.cases;

import java.util.Set;
import org.candour.engine.involved.AccessManager;
import org.candour.engine.involved.AccessRecord;
import org.candour.engine.involved.AccessRecord.Part;
import org.candour.engine.involved.Concerned;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.ruling.Judgement;
import org.candour.journal.Happening.TakesPart;
import org.candour.journal.Happening.TakesPartNoLonger;
import org.candour.rule.Reason;
import org.candour.tenancy.PersonId;

/**
 * Validates changes to who represents an agency in a case. The business unit sets the agency's
 * contact, who names the others.
 */
record PartJudge(CaseContext context, CaseFile caseFile, Judgement judgement) {

  void takes(TakesPart it) {
    if (!known(it.agency())) {
      return;
    }
    AccessRecord record = AccessRecord.of(caseFile.journal());
    mayName(it.agency(), it.contact());
    if (!new Concerned(caseFile, context.assessment()).agencies().containsKey(it.agency())) {
      judgement.against(
          Reason.integrity("agency", name(it.agency()) + " has nothing to do with this case.")
              .toMend("Name it as an involved agency first."));
    }
    if (!context.authority().speaksFor(it.person(), it.agency())) {
      judgement.against(
          Reason.integrity("person", "That person holds nothing for " + name(it.agency()) + ".")
              .toMend(
                  "Choose somebody of that agency, or ask the business unit to record what they"
                      + " hold."));
    }
    if (record.excluded().containsKey(it.person())) {
      judgement.against(
          Reason.integrity("person", "That person has a conflict of interest in this case.")
              .toMend("Choose somebody else."));
    }
    Part part = record.part(it.agency());
    if (part.people().contains(it.person())
        && (!it.contact() || part.contact().filter(it.person()::equals).isPresent())) {
      judgement.against(
          Reason.integrity(
              "person", "That person answers for " + name(it.agency()) + " here already."));
    }
  }

  void ends(TakesPartNoLonger it) {
    if (!known(it.agency())) {
      return;
    }
    boolean named = mayName(it.agency(), false);
    Part part = AccessRecord.of(caseFile.journal()).part(it.agency());
    if (!part.people().contains(it.person())) {
      judgement.against(
          Reason.integrity(
              "person", "That person was not named to answer for " + name(it.agency()) + "."));
    } else if (named && !context.runs() && part.contact().filter(it.person()::equals).isPresent()) {
      judgement.against(
          Reason.authority("The contact of an agency is set by the business unit.")
              .toMend("Ask the business unit to set another contact."));
    }
  }

  private boolean known(String agency) {
    Set<String> all = context.framework().agencies().keySet();
    if (!all.contains(agency)) {
      judgement.against(CaseJudges.unknown(agency, "agency", all, "agency"));
    }
    return all.contains(agency);
  }

  private String name(String agency) {
    return context.framework().register().agencyName(agency);
  }

  /**
   * Returns whether the caller may name the agency's representatives, and records the reason if
   * not.
   */
  private boolean mayName(String agency, boolean contact) {
    PersonId by = context.proposal().by().person();
    if (context.runs()) {
      return true;
    }
    if (contact) {
      judgement.against(
          Reason.authority("The contact of an agency is set by the business unit.")
              .toMend("Ask the business unit to set it."));
      return false;
    }
    boolean names = AccessManager.isContact(by, agency, context.authority(), caseFile);
    if (!names) {
      judgement.against(
          Reason.authority(
                  "Who answers for "
                      + name(agency)
                      + " in this case is said by its contact there, or by the business unit.")
              .toMend("Ask one of them to record it."));
    }
    return names;
  }
}
