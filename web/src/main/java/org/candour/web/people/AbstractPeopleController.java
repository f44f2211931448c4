package org.candour.web.people;

import jakarta.inject.Inject;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.people.PeopleService;
import org.candour.application.people.PeopleView;
import org.candour.web.common.AbstractPageController;

/** A controller for the pages about a partnership's people. */
public abstract class AbstractPeopleController extends AbstractPageController {
  @Inject PeopleService peopleService;

  /** Returns the people as they are today, or responds 404 if the user may not see them. */
  PeopleView openPeople() {
    return found(peopleService.view(user(), Optional.empty()));
  }

  /** Like {@link #openPeople}, for a page that is only for those who manage people. */
  PeopleView openToManage() {
    PeopleView view = openPeople();
    require(view.manages());
    return view;
  }

  /** Returns a form's action on the people. The command is built only once the form is valid. */
  Function<CommandOptions, Outcome<PeopleView>> onPeople(Supplier<PeopleCommand> command) {
    return options -> peopleService.execute(user(), command.get(), options);
  }
}
