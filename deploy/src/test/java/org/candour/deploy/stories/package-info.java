/**
 * The work of each kind of person from sign-in to its end. A story calls each step what people call
 * it; {@link org.candour.deploy.stories.StoryUser} does it as they would, by links, fields and
 * buttons.
 */
package org.candour.deploy.stories;
