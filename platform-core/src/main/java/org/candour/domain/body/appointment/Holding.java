package org.candour.domain.body.appointment;

/** The role that an appointment gives a person. */
public sealed interface Holding
    permits HoldsPost, HoldsReviewRole, HoldsSeat, Deputises, WorksFor {}
