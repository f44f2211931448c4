package org.candour.application.common.command;

/** A command on the people of a partnership. */
public sealed interface PeopleCommand extends Command
    permits AppointmentCommand, InvitationCommand, PersonCommand, ErasureCommand.Erase {}
