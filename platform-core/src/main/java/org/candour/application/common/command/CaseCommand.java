package org.candour.application.common.command;

/** A command on a case. */
public sealed interface CaseCommand extends Command
    permits ActionCommand,
        AgencyCommand,
        ContactCommand,
        CorrectionCommand,
        DecisionCommand,
        DelayCommand,
        FamilyCommand,
        ProceedingsCommand,
        ProgressCommand,
        ProposalCommand,
        ReviewCommand,
        ScrutinyCommand,
        TargetCommand,
        ErasureCommand.Erase {}
