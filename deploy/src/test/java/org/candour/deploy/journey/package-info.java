/**
 * Plays whole reviews through the pages, and counts the effort. Nothing here knows a page's address
 * or a step's id: people start at Home, an emailed link or the public form, and use what they see.
 */
package org.candour.deploy.journey;
