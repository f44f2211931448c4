package org.candour.web.policy.parts;

import java.util.List;
import org.candour.web.common.Link;

/**
 * View model of the consequences of removing a section.
 *
 * @param returnTo the page to show afterwards; empty for the page that lists it
 * @param relinked the steps that will wait for its prerequisites instead of for it
 * @param named the places that still refer to it
 * @param waiting the tasks in open cases that it is responsible for
 * @param meetings its scheduled meetings
 * @param alsoRemoved what exists only for it
 * @param kept the rules that remain because other sections use them
 * @param notes the comments in the text that are removed with it
 * @param merge the URL for merging it instead; empty unless it is an organisation
 */
public record SectionRemovalPage(
    String action,
    String back,
    String returnTo,
    List<String> relinked,
    String at,
    String seen,
    String about,
    String name,
    List<Link> named,
    List<Link> waiting,
    List<Link> meetings,
    List<String> alsoRemoved,
    List<String> kept,
    List<String> notes,
    String merge) {}
