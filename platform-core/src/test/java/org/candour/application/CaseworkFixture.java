package org.candour.application;

import static org.candour.application.PanelFixture.done;

import org.candour.application.cases.CaseView;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.meetings.MeetingView;
import org.candour.persistence.TestStore;

/** What the people of a test do through its services. A person is named by their id. */
public interface CaseworkFixture {
  TestStore db();

  Casework casework();

  default TenantUser user(String person) {
    return db().user(person);
  }

  default String refer(String person, ReferralCommand.Refer referral) {
    return done(casework().cases().refer(user(person), referral, CommandOptions.now())).reference();
  }

  default CaseView view(String person, String reference) {
    return casework().cases().view(user(person), reference).orElseThrow();
  }

  default Outcome<CaseView> attempt(String person, String reference, CaseCommand command) {
    return attempt(person, reference, command, CommandOptions.now());
  }

  default Outcome<CaseView> attempt(
      String person, String reference, CaseCommand command, CommandOptions options) {
    return casework().cases().execute(user(person), reference, command, options);
  }

  default CaseView onCase(String person, String reference, CaseCommand command) {
    return done(attempt(person, reference, command));
  }

  default void changeAccess(String person, String reference, AccessCommand command) {
    done(casework().access().execute(user(person), reference, command, CommandOptions.now()));
  }

  default MeetingView meeting(String person, String meeting) {
    return casework().meetings().view(user(person), "panel", meeting).orElseThrow();
  }
}
