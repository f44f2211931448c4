package org.candour.application.common.command;

/** A command on a meeting of a body. */
public sealed interface MeetingCommand extends Command
    permits AgendaCommand, AttendanceCommand, ScheduleCommand, ErasureCommand.Erase {}
