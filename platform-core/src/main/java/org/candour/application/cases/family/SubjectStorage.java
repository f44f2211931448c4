package org.candour.application.cases.family;

import java.util.Map;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.ReviewCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.journal.FamilyEvent;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.referrals.ReferredPerson;

/**
 * Tells forms where a subject's answers are stored: the first subject's are the facts of the case,
 * and the others have entries of their own.
 */
public record SubjectStorage(CaseView view) {
  /** Returns the command that changes some of a subject's facts, or makes a relative a subject. */
  public static CaseCommand commandFor(FamilyMember member, Map<String, Value> facts) {
    return member.isSubject()
        ? new ReviewCommand.RecordFacts(facts)
        : new FamilyCommand.RecordSubject(member.id(), facts);
  }

  /** Returns the entry that changes some of a subject's facts. */
  public static JournalEvent eventFor(FamilyMember member, Map<String, Value> facts) {
    return member.isSubject()
        ? new ReviewEvent.FactsRecorded(facts)
        : new FamilyEvent.SubjectRecorded(member.id(), facts);
  }

  /**
   * Returns the id that a referral gives to the nth person on its list; 0 is the person referred.
   */
  public static String referredId(int position) {
    return ReferredPerson.idAt(position);
  }

  /** Whether a person's name and date of birth are changed in the case details. */
  public static boolean isNamedInCaseDetails(FamilyMember member) {
    return member.isSubject();
  }

  /**
   * Returns a question of the case details, which says whom it is about if that is only one of the
   * subjects.
   */
  public Field labelled(Field fact) {
    return view.assessment().facts().isAnsweredForEach(fact.id())
        ? fact.withLabel(view.family().distinctName(view.family().subject()) + ": " + fact.label())
        : fact;
  }
}
